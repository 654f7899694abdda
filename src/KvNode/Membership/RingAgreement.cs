using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>
/// Who shares a node's ring, and who has said that it has another one. A node that shares its ring with too few would
/// take writes that nobody else ever sees: it must not serve. Those that go on sharing theirs with most of its members
/// do.
/// </summary>
/// <param name="self">The node's address.</param>
/// <param name="configured">The first members that its configuration names; none = this node alone.</param>
/// <param name="memory">What a node has said is news again after so long.</param>
internal sealed class RingAgreement(
    string self, IReadOnlyList<string> configured, TimeSpan memory, TimeProvider time)
{
    private const string WayOut =
        "stop this node, delete the file 'ring' in its data folder, and start it with the same kv.ring.nodes as those";

    private readonly Dictionary<string, Stranger> _strangers = [];

    /// <summary>A node has another ring.</summary>
    /// <param name="hasSelf">Whether this node is a member of that.</param>
    /// <returns>True when it was not said lately: it is worth a line in the log.</returns>
    public bool Met(string node, bool hasSelf)
    {
        var now = time.GetTimestamp();
        var isNews = !_strangers.TryGetValue(node, out var former)
            || time.GetElapsedTime(former.ToldAt, now) >= memory;
        _strangers[node] = new Stranger(hasSelf, now, isNews ? now : former!.ToldAt);
        return isNews;
    }

    /// <summary>A node has the same ring.</summary>
    public void Agreed(string node) => _strangers.Remove(node);

    /// <summary>Why a node with this ring must not serve; null when it may.</summary>
    public string? WhyApart(RingState ring)
    {
        string[] members = [.. ring.Members.Select(member => member.Address)];
        string[] peers = [.. configured.Where(node => node != self)];
        string[] missing = [.. peers.Except(members)];
        // Members that were changed since are in no configuration.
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

    /// <summary>Whoever has given this node up calls no more; a member that is down still has its other ring.</summary>
    private bool IsCaller(Stranger stranger) =>
        stranger.HasSelf && time.GetElapsedTime(stranger.HeardAt) < memory;

    private static string Names(IEnumerable<string> nodes) =>
        string.Join(", ", nodes.Order(StringComparer.Ordinal));

    /// <param name="HeardAt">When it last said so; <paramref name="ToldAt"/>: when the log last did.</param>
    private sealed record Stranger(bool HasSelf, long HeardAt, long ToldAt);
}
