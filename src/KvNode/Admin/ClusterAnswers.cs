using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Admin.Moves;
using KvNode.Health;
using KvNode.Telemetry;

namespace KvNode.Admin;

/// <summary>The node reports collected so far for one cluster report.</summary>
/// <param name="self">The reporting node, which is listed even if it is not in the ring.</param>
internal sealed class ClusterAnswers(HashRing ring, RingMember self)
{
    private readonly Dictionary<string, MemberReport> _members = new(StringComparer.Ordinal);

    /// <summary>The members come first: the owners of partitions are indexes into both lists.</summary>
    private readonly RingMember[] _nodes =
    [
        .. ring.Nodes.Concat(ring.State?.MembersWhere(node => node.IsWanted) ?? []).Append(self)
            .DistinctBy(node => node.Address),
    ];

    public HashRing Ring => ring;

    /// <summary>The nodes that have neither answered nor failed.</summary>
    public IReadOnlyList<RingMember> Missing =>
        [.. _nodes.Where(member => !_members.ContainsKey(member.Address))];

    /// <summary>How far a clock is ahead of this one, in milliseconds.</summary>
    /// <param name="theirs">The other clock's reading, in milliseconds since the Unix epoch.</param>
    /// <param name="ours">This clock's reading when the reply arrived.</param>
    /// <param name="roundTrip">The other clock is assumed to have been read halfway through this time.</param>
    public static double SkewOf(long theirs, long ours, TimeSpan roundTrip) =>
        Math.Round(theirs - ours + roundTrip.TotalMilliseconds / 2, 1);

    /// <summary>The first answer of a node counts.</summary>
    /// <param name="skew">As <see cref="SkewOf"/>.</param>
    public void Add(NodeReport report, double skew) => _members.TryAdd(
        report.Address, new MemberReport(report.Address, IsReachable: true, Reason: null, skew, report));

    /// <param name="announced">As <see cref="MemberReport.Announced"/>.</param>
    public void Fail(string member, string reason, NodeFaults? announced = null) => _members.TryAdd(
        member, new(member, IsReachable: false, reason, ClockSkewMs: null, Report: null) { Announced = announced });

    /// <param name="now">By the reporting node's clock, in milliseconds since the Unix epoch.</param>
    /// <param name="from">The number of replicas per key.</param>
    public ClusterReport Report(long now, int from)
    {
        var members = Array.ConvertAll(_nodes, node =>
            ZoneNotes.Describe(ring, _members[node.Address]) with
            {
                Place = MemberStates.NameOf(MemberStates.Of(ring, node.Address)),
            });
        var cluster = new ClusterReport(self.Address, now, RingOf(from), members);
        var awaitsZones = cluster.IsFoundingZones() || (ring.State is { } state && RingZones.Waiting(state).Length > 0);
        var health = RingVerdict.Of(cluster).Report();
        cluster = cluster with
        {
            Health = health,
            AdminHealth = HealthWithFailures(cluster),
            Moving = ring.IsMoving || awaitsZones || members.Any(member => member.Report?.Transfer is not null),
            Warnings = WarningsOn(members, health),
        };
        return BackgroundWarning.AddTo(WatchLimitWarning.AddTo(OverloadWarning.AddTo(cluster)));
    }

    /// <inheritdoc cref="ClusterReport.AdminHealth"/>
    private static HealthReport? HealthWithFailures(ClusterReport cluster) =>
        cluster.Members.SelectMany(member => member.Report?.Observed ?? []).Any(fault => fault.Failure is not null)
            ? RingVerdict.Of(cluster.ForAdmins()).Report()
            : null;

    private RingReport RingOf(int from) => new(Hex(ring.Id), Hex(ring.Version), Owners(from))
    {
        Stage = RepairReadings.StageOf(ring),
        Identity = ring.State is { Identity: not 0 and var identity } ? Hex(identity) : null,
        Copies = ring.State?.Header.Copies is { } copies ? RingCopies.TextOf(copies.Wanted) : null,
    };

    private List<string>? WarningsOn(MemberReport[] members, HealthReport health)
    {
        if (ring.State is not { } state)
            return null;
        // Programs that predate the verdict look for these two reasons among the warnings.
        var warnings = health.Reasons
            .Where(reason => reason.Code == RingVerdict.NoMajority || reason.Code == FaultKind.Damaged.Code)
            .Select(RingVerdict.TextOf).Concat(ZoneNotes.Of(ring, members)).ToList();
        if (state.Header.Copies?.Wanted == RingCopies.All
            && MoveNotes.OnKeepingAll(state.Present.Count(node => node.IsWanted)) is { } advice)
            warnings.Add(advice);
        return warnings.Count > 0 ? warnings : null;
    }

    private IReadOnlyList<int>[] Owners(int from)
    {
        var indexes = ring.Members.Select((member, index) => (member, index))
            .ToDictionary(one => one.member, one => one.index);
        return
        [
            .. Enumerable.Range(0, Key.Partitions).Select(partition =>
                (IReadOnlyList<int>)[.. ring.Owners(partition, from).AsSpan().ToArray()
                    .Select(member => indexes[member])]),
        ];
    }

    private static string Hex(ulong value) => value.ToString("x16", null);
}
