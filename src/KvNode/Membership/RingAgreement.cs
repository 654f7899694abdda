namespace KvNode.Membership;

/// <summary>
/// Tracks which nodes have reported a different ring. A node that shares its ring with too few others must not serve,
/// since nobody else would see its writes. Nodes that share their ring with most of its members keep serving.
/// </summary>
/// <param name="self">The node's address.</param>
/// <param name="configured">The first members that its configuration names; none = this node alone.</param>
/// <param name="recentFor">How long a report counts as recent.</param>
internal sealed class RingAgreement(
    string self, IReadOnlyList<string> configured, TimeSpan recentFor, TimeProvider time)
{
    /// <summary>Advice for a folder of an earlier ring. The later ring may have started empty by mistake.</summary>
    public const string ChooseFolder =
        "Keep both folders. To continue with the later ring's data, start the node with the other folder, or with a "
        + "new one and --join. To go back to this folder's data, stop all nodes, and start each with its earlier "
        + "folder";

    private const string Remedy = "start this node with --join and the address of one of those nodes";

    private readonly Dictionary<string, ForeignReport> _foreign = [];
    private readonly HashSet<string> _agreeing = [self];

    /// <returns>True when this is worth logging: the first time, then at most once per <c>recentFor</c>.</returns>
    public bool RecordOtherRing(string node, RingState its)
    {
        var now = time.GetTimestamp();
        var shouldLog = !_foreign.TryGetValue(node, out var previous)
            || time.GetElapsedTime(previous.LoggedAt, now) >= recentFor;
        _foreign[node] = new ForeignReport(its, now, shouldLog ? now : previous!.LoggedAt);
        _agreeing.Remove(node);
        return shouldLog;
    }

    public void RecordSameRing(string node)
    {
        _foreign.Remove(node);
        _agreeing.Add(node);
    }

    /// <summary>Why a node with this ring must not serve; null when it may.</summary>
    public string? WhyApart(RingState ring)
    {
        string[] members = [.. ring.Members.Select(member => member.Address)];
        return WhyMisconfigured(ring, members) ?? WhySuperseded(ring, members) ?? WhyOutvoted(members)
            ?? WhyMemberElsewhere(members);
    }

    private string? WhyMisconfigured(RingState ring, string[] members)
    {
        string[] peers = [.. configured.Where(node => node != self)];
        string[] missing = [.. peers.Except(members)];
        // The configuration names only the first members, so it says nothing about a ring that has changed.
        return !ring.HasChanged && missing.Length * 2 > peers.Length
            ? $"the ring stored in the data folder has {Names(members)}, but kv.ring.nodes also names "
                + $"{Names(missing)}: this node was first started alone or with other members. If kv.ring.nodes is "
                + $"right, {Remedy}"
            : null;
    }

    /// <summary>
    /// Objects if another ring has had this node as a member with a later data folder. Clocks decide which folder is
    /// later, and they may be wrong. So there is no objection while most members share this node's ring.
    /// </summary>
    private string? WhySuperseded(RingState ring, string[] members)
    {
        string[] later =
        [
            .. _foreign.Where(one => members.Contains(one.Key) || IsRecent(one.Value))
                .Where(one => RingLineage.IsSuperseded(ring, one.Value.Ring, self)).Select(one => one.Key),
        ];
        var isShared = members.Length > 1 && members.Count(_agreeing.Contains) * 2 > members.Length;
        return later.Length > 0 && !isShared
            ? $"this node's data folder belongs to an earlier ring: {self} has since been a member of the ring of "
                + $"{Names(later)}, with another folder. {ChooseFolder}"
            : null;
    }

    private string? WhyOutvoted(string[] members)
    {
        string[] apart = [.. members.Where(_foreign.ContainsKey)];
        return apart.Length * 2 > members.Length
            ? $"most members of this node's ring ({Names(apart)}) have a different ring. If theirs is right, {Remedy}"
            : null;
    }

    private string? WhyMemberElsewhere(string[] members)
    {
        var callers = _foreign.Where(one => IsRecent(one.Value) && CountsOnThisNode(one.Value.Ring)).ToList();
        var names = Names(callers.Select(one => one.Key));
        if (members is [var only] && only == self && callers.Count > 1)
            return $"this node has a ring of its own, but is a member of the ring of {names}. To join them, {Remedy}";
        var claimants = callers.ConvertAll(one => one.Value.Ring)
            .FindAll(ring => RingLineage.KnownMember(ring, self) is not null);
        return claimants.Exists(ring => claimants.Count * 2 > ring.Members.Length)
            ? $"this node has been a member of the ring of {names}, most of which is still running. To rejoin, "
                + "move this node's data folder aside, and start it with --join. Keep the folder if you need its data"
            : null;
    }

    /// <summary>A ring keeps the record of a cancelled join for a while, but has never used that node.</summary>
    private bool CountsOnThisNode(RingState other) =>
        other.Find(self) is not (null or { Status: RingStatus.Joining, IsWanted: false });

    /// <summary>
    /// A report from outside the ring expires, because its sender may have dropped this node since. A member's report
    /// does not, because the member may just be down.
    /// </summary>
    private bool IsRecent(ForeignReport report) => time.GetElapsedTime(report.HeardAt) < recentFor;

    private static string Names(IEnumerable<string> nodes) =>
        string.Join(", ", nodes.Order(StringComparer.Ordinal));

    /// <param name="HeardAt">When the node last reported its ring.</param>
    /// <param name="LoggedAt">When a report of the node was last worth logging.</param>
    private sealed record ForeignReport(RingState Ring, long HeardAt, long LoggedAt);
}
