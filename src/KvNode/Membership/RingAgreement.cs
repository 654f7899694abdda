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
    private const string WayOut = "start this node with --join and the address of one of those";

    private readonly Dictionary<string, Stranger> _strangers = [];

    /// <param name="hasSelf">Whether this node is a member of the other ring.</param>
    /// <returns>True when this is worth logging: the first time, then at most once per <c>memory</c>.</returns>
    public bool RecordOtherRing(string node, bool hasSelf)
    {
        var now = time.GetTimestamp();
        var isNews = !_strangers.TryGetValue(node, out var former)
            || time.GetElapsedTime(former.ToldAt, now) >= memory;
        _strangers[node] = new Stranger(hasSelf, now, isNews ? now : former!.ToldAt);
        return isNews;
    }

    public void RecordSameRing(string node) => _strangers.Remove(node);

    /// <summary>Why a node with this ring must not serve; null when it may.</summary>
    public string? WhyApart(RingState ring)
    {
        string[] members = [.. ring.Members.Select(member => member.Address)];
        string[] peers = [.. configured.Where(node => node != self)];
        string[] missing = [.. peers.Except(members)];
        // The configuration names only the first members, so it says nothing about a ring that has changed.
        if (!ring.HasChanged && missing.Length * 2 > peers.Length)
        {
            return $"the ring of this node's data folder is {Names(members)}, without {Names(missing)}, which "
                + $"kv.ring.nodes names: it was first started alone, or with others. If that list is right, {WayOut}";
        }

        string[] apart = [.. members.Where(_strangers.ContainsKey)];
        if (apart.Length * 2 > members.Length)
            return $"{Names(apart)}, most of this node's ring, have another ring. If that is the right one, {WayOut}";
        string[] callers = [.. _strangers.Where(one => IsCaller(one.Value)).Select(one => one.Key)];
        return members is [var only] && only == self && callers.Length > 1
            ? $"this node is a ring of its own, but a member of the ring of {Names(callers)}. To join them, {WayOut}"
            : null;
    }

    /// <summary>Callers expire, as they may have dropped this node. Members do not: they may just be down.</summary>
    private bool IsCaller(Stranger stranger) =>
        stranger.HasSelf && time.GetElapsedTime(stranger.HeardAt) < memory;

    private static string Names(IEnumerable<string> nodes) =>
        string.Join(", ", nodes.Order(StringComparer.Ordinal));

    /// <param name="HeardAt">When the node last reported; <paramref name="ToldAt"/>: when that was news.</param>
    private sealed record Stranger(bool HasSelf, long HeardAt, long ToldAt);
}
