using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>
/// Tracks which nodes have reported a different ring. A node that shares its ring with too few others must not serve,
/// since nobody else would see its writes. Nodes that share their ring with most of its members keep serving.
/// </summary>
/// <param name="self">The node's address.</param>
/// <param name="configured">The first members that its configuration names; none = this node alone.</param>
/// <param name="memory">How long a report counts as recent.</param>
internal sealed class RingAgreement(
    string self, IReadOnlyList<string> configured, TimeSpan memory, TimeProvider time)
{
    private const string WayOut = "start this node with --join and the address of one of those nodes";

    private readonly Dictionary<string, Stranger> _strangers = [];
    private readonly HashSet<string> _sharers = [self];

    /// <returns>True when this is worth logging: the first time, then at most once per <c>memory</c>.</returns>
    public bool RecordOtherRing(string node, RingState its)
    {
        var now = time.GetTimestamp();
        var isNews = !_strangers.TryGetValue(node, out var former)
            || time.GetElapsedTime(former.ToldAt, now) >= memory;
        _strangers[node] = new Stranger(its, now, isNews ? now : former!.ToldAt);
        _sharers.Remove(node);
        return isNews;
    }

    public void RecordSameRing(string node)
    {
        _strangers.Remove(node);
        _sharers.Add(node);
    }

    /// <summary>Why a node with this ring must not serve; null when it may.</summary>
    public string? WhyApart(RingState ring)
    {
        string[] members = [.. ring.Members.Select(member => member.Address)];
        return WhyMisconfigured(ring, members) ?? WhySuperseded(ring, members) ?? WhyOutvoted(members)
            ?? WhyClaimed(members);
    }

    private string? WhyMisconfigured(RingState ring, string[] members)
    {
        string[] peers = [.. configured.Where(node => node != self)];
        string[] missing = [.. peers.Except(members)];
        // The configuration names only the first members, so it says nothing about a ring that has changed.
        return !ring.HasChanged && missing.Length * 2 > peers.Length
            ? $"the ring stored in the data folder has {Names(members)}, but kv.ring.nodes also names "
                + $"{Names(missing)}: this node was first started alone or with other members. If kv.ring.nodes is "
                + $"right, {WayOut}"
            : null;
    }

    /// <summary>Clocks decide which ring is the later one, so a majority that shares this one prevails.</summary>
    private string? WhySuperseded(RingState ring, string[] members)
    {
        string[] later =
        [
            .. _strangers.Where(one => members.Contains(one.Key) || IsRecent(one.Value))
                .Where(one => RingLineage.IsSuperseded(ring, one.Value.Ring, self)).Select(one => one.Key),
        ];
        var isShared = members.Length > 1 && members.Count(_sharers.Contains) * 2 > members.Length;
        return later.Length > 0 && !isShared
            ? $"this node's data folder belongs to an earlier ring: {self} has since been a member of the ring of "
                + $"{Names(later)}, with another folder. Start the node with that folder, or with an empty one and "
                + "--join"
            : null;
    }

    private string? WhyOutvoted(string[] members)
    {
        string[] apart = [.. members.Where(_strangers.ContainsKey)];
        return apart.Length * 2 > members.Length
            ? $"most members of this node's ring ({Names(apart)}) have a different ring. If theirs is right, {WayOut}"
            : null;
    }

    private string? WhyClaimed(string[] members)
    {
        var callers = _strangers.Where(one => IsRecent(one.Value) && one.Value.Ring.Find(self) is not null).ToList();
        var names = Names(callers.Select(one => one.Key));
        if (members is [var only] && only == self && callers.Count > 1)
            return $"this node has a ring of its own, but is a member of the ring of {names}. To join them, {WayOut}";
        var claimants = callers.ConvertAll(one => one.Value.Ring)
            .FindAll(ring => RingLineage.KnownMember(ring, self) is not null);
        return claimants.Exists(ring => claimants.Count * 2 > ring.Members.Length)
            ? $"this node has been a member of the ring of {names}, most of which is still running. To rejoin, "
                + "start this node with an empty folder and --join"
            : null;
    }

    /// <summary>Callers expire, as they may have dropped this node. Members do not: they may just be down.</summary>
    private bool IsRecent(Stranger stranger) => time.GetElapsedTime(stranger.HeardAt) < memory;

    private static string Names(IEnumerable<string> nodes) =>
        string.Join(", ", nodes.Order(StringComparer.Ordinal));

    /// <param name="HeardAt">When the node last reported; <paramref name="ToldAt"/>: when that was news.</param>
    private sealed record Stranger(RingState Ring, long HeardAt, long ToldAt);
}
