using KvMessages.Admin;
using KvMessages.Peer;

namespace KvNode.Health;

/// <summary>
/// Decides from the nodes' faults whether the ring does its job. Readiness, the reports, the guards of commands and the
/// metrics all ask this class; <see cref="FaultKind"/> has what each fault costs.
/// </summary>
internal sealed class RingVerdict
{
    public const string Healthy = "healthy";
    public const string Degraded = "degraded";
    public const string Unavailable = "unavailable";

    /// <summary>The code of the <see cref="Outage"/>.</summary>
    public const string NoMajority = "no-majority";

    /// <summary>The code of the reason that old tombstones wait for a member that is down.</summary>
    public const string BlocksCollection = "blocks-collection";

    private readonly IReadOnlyList<MemberHealth> _nodes;
    private readonly Dictionary<string, MemberHealth> _faulty;

    /// <param name="owners">
    /// The owners of each partition, as indexes into the nodes. Read only if a node has a fault.
    /// </param>
    public RingVerdict(IReadOnlyList<MemberHealth> nodes, IEnumerable<IReadOnlyList<int>> owners)
    {
        _nodes = nodes;
        _faulty = nodes.Where(node => node.Faults.Count > 0).ToDictionary(node => node.Address);
        if (_faulty.Count == 0)
            return;
        var unreadable = 0;
        foreach (var list in owners)
        {
            PartitionsWithoutMajority += LacksMajority(list, FaultImpact.OnlyReads) ? 1 : 0;
            unreadable += LacksMajority(list, FaultImpact.ServesNothing) ? 1 : 0;
        }

        ServesNothing = unreadable == Key.Partitions;
    }

    /// <summary>The number of partitions of which no majority of the owners reads and stores.</summary>
    public int PartitionsWithoutMajority { get; }

    /// <summary>Not even a read with the default quorum can succeed, whatever its key.</summary>
    public bool ServesNothing { get; }

    public HealthLevel Level =>
        _faulty.Count == 0 ? HealthLevel.Healthy
        : PartitionsWithoutMajority > 0 || HasLostData || HasNoReadyMember ? HealthLevel.Unavailable
        : HealthLevel.Degraded;

    /// <summary>The name of the <see cref="Level"/>.</summary>
    public string Status => NameOf(Level);

    /// <summary>Null while every partition has a majority.</summary>
    public HealthReason? Outage => PartitionsWithoutMajority == 0
        ? null
        : HealthReasons.OfOutage([.. _nodes.Where(node => node.IsMember)], PartitionsWithoutMajority);

    /// <summary>Whether requests for some keys may fail through any node.</summary>
    public bool MayFailKeys =>
        Level == HealthLevel.Unavailable
        || _faulty.Keys.Any(node => Has(node, NodeFaults.Damaged | NodeFaults.FailingReads));

    public IEnumerable<MemberHealth> Faulty => _faulty.Values;

    private bool HasLostData => _faulty.Keys.Any(node => Has(node, NodeFaults.DataLoss));

    /// <summary>The replicas may all work while no node takes a client's write, as when all clocks refuse.</summary>
    private bool HasNoReadyMember => _nodes.Where(node => node.IsMember)
        .All(node => Has(node.Address, NodeFaults.NotReady | NodeFaults.Unreachable | NodeFaults.Dead));

    /// <summary>The sum of the nodes' <see cref="AntiEntropyReport.UnsettledTombstones"/>; only reports tell.</summary>
    private long UnsettledTombstones { get; init; }

    /// <summary>Null unless the verdict is made of reports.</summary>
    private Observations? Observations { get; init; }

    /// <param name="stopping">Nodes that are about to stop, so that it is no fault to be cut off from them.</param>
    public static RingVerdict Of(ClusterReport cluster, IEnumerable<string>? stopping = null)
    {
        var nodes = cluster.Members
            .Select(member => (Member: member, Condition: member.Report is { } own ? NodeCondition.Parse(own) : null))
            .ToArray();
        var running = nodes.Where(node => node.Condition is { IsRunning: true })
            .Select(node => node.Member.Address).Except(stopping ?? []).ToHashSet();
        var observed = new Observations(cluster, [.. stopping ?? []]);
        var members = Array.ConvertAll(nodes, node => MemberHealth.Of(node.Member, node.Condition, running, observed));
        return new(members, cluster.Ring.Owners)
        {
            Observations = observed,
            UnsettledTombstones = cluster.Members.Sum(member => member.Report?.AntiEntropy?.UnsettledTombstones ?? 0),
        };
    }

    public static string NameOf(HealthLevel level) => level switch
    {
        HealthLevel.Healthy => Healthy,
        HealthLevel.Degraded => Degraded,
        _ => Unavailable,
    };

    public static string TextOf(HealthReason reason) => $"{reason.Message}. {reason.Remedy}";

    public HealthReport Report()
    {
        var reasons = FaultKind.All
            .Select(kind => HealthReasons.Of(kind, _nodes.Where(node => !IsExplained(node.Address, kind))))
            .Prepend(Outage).Append(HealthReasons.OfCollection(_nodes, UnsettledTombstones)).OfType<HealthReason>()
            .Select(reason => reason with { Since = Observations?.Since(reason) });
        return new HealthReport(Status, PartitionsWithoutMajority, [.. reasons]);
    }

    /// <summary>Failing requests need no reason or alert beside a fault that is known to fail them.</summary>
    public bool IsExplained(string node, FaultKind kind) =>
        kind.Flag is NodeFaults.FailingRequests or NodeFaults.FailingReplica
        && (PartitionsWithoutMajority > 0 || _faulty.GetValueOrDefault(node)?.Impact > FaultImpact.Unreliable);

    /// <summary>Whether the node has any of these faults.</summary>
    public bool Has(string node, NodeFaults faults) => Find(node, faults) is not null;

    /// <returns>A clause about the node; null if it has none of these faults.</returns>
    public string? Describe(string node, NodeFaults faults) => Find(node, faults)?.Describe(node);

    /// <summary>
    /// Why no other node may stop on the strength of this one; null if it may. A refill is left to the caller, who
    /// must find out which partitions it still affects.
    /// </summary>
    public string? WhyUnreliable(string node) => Describe(node, ~NodeFaults.Refilling);

    private Fault? Find(string node, NodeFaults faults) =>
        _faulty.GetValueOrDefault(node)?.Faults.FirstOrDefault(fault => faults.HasFlag(fault.Kind.Flag));

    /// <param name="excluded">Owners with this impact or a worse one do not count.</param>
    private bool LacksMajority(IReadOnlyList<int> owners, FaultImpact excluded) =>
        owners.Count(owner => _nodes[owner].Impact < excluded) < Quorum.Majority(owners.Count).Ack;
}
