using KvMessages.Admin;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>The replies collected so far from the nodes on a key's preference list.</summary>
/// <param name="from">The default number of replicas; a write may name another.</param>
internal sealed class KeyAnswers(Key key, HashRing ring, int from)
{
    private readonly ReplicaReply?[] _replies = new ReplicaReply?[ring.Members.Length];

    public HashRing Ring => ring;

    /// <summary>In preference order.</summary>
    public IReadOnlyList<RingMember> Nodes { get; } = ring.PreferenceList(key.Partition).AsSpan().ToArray();

    public bool IsComplete => !_replies.Contains(null);

    private Entry? Newest => _replies.OfType<Held>().Select(held => held.Entry).Aggregate((Entry?)null, Entry.Merge);

    /// <param name="position">On the preference list.</param>
    /// <remarks>An intent is left out: it changes nothing yet, but makes a tombstone look expired in 1970.</remarks>
    public void Add(int position, ReplicaReply reply) =>
        _replies[position] ??= reply is Held { Entry: { } entry } ? new Held(entry.WithoutIntent()) : reply;

    /// <summary>Marks all nodes that have not replied as failed.</summary>
    public void GiveUp(string reason)
    {
        foreach (ref var reply in _replies.AsSpan())
            reply ??= new ReplicaFailed(reason);
    }

    /// <param name="now">Milliseconds since the Unix epoch.</param>
    public KeyReport Report(long now)
    {
        var newest = Newest;
        // A write with a greater `from` may have reached further nodes; show them if they hold the key.
        var shown = Enumerable.Range(0, Nodes.Count)
            .Where(position => position < from || _replies[position] is Held { Entry: not null });
        var replicas = shown.Select(position => Describe(Nodes[position].Address, _replies[position], newest, now) with
        {
            Zone = ring.ZoneOf(Nodes[position]),
        });
        return new KeyReport(key.ToString(), key.Partition, [.. replicas]);
    }

    private static ReplicaReport Describe(string node, ReplicaReply? reply, Entry? newest, long now) => reply switch
    {
        Held { Entry: { } entry } => new ReplicaReport(
            node, StateOf(entry, now), null, entry.Version.ToString(), entry.Tag.Milliseconds, entry.ExpiresAt,
            entry.IsTombstone ? null : entry.Value.Length, IsNewest: !newest!.Supersedes(entry))
        {
            Tag = entry.IsLifted ? entry.Tag.ToString() : null,
        },
        Held => new ReplicaReport(node, "none", null, null, null, null, null, IsNewest: newest is null),
        _ => new ReplicaReport(node, "unknown", ReasonOf(reply), null, null, null, null, IsNewest: false),
    };

    private static string StateOf(Entry entry, long now) =>
        entry.IsTombstone ? "tombstone" : entry.IsLiveAt(now) ? "value" : "expired";

    private static string ReasonOf(ReplicaReply? reply) => reply switch
    {
        ReplicaFailed failed => failed.Reason,
        NotAsked failed => failed.Reason,
        _ => $"unexpected reply: {reply?.GetType().Name ?? "nothing"}",
    };
}
