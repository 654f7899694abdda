namespace KvMessages.Peer;

/// <summary>What the gossipers of two nodes tell each other.</summary>
/// <param name="Node">Where the sender's remoting listens, as <c>host:port</c>: its name in the ring.</param>
public closed record RingMessage(string Node)
{
    /// <summary>The sender's <see cref="PeerProtocol"/>.</summary>
    internal uint Protocol { get; init; } = PeerProtocol.Current;

    /// <summary>The sender's <c>kv.replication.default-from</c>; 1,024 for <c>all</c>, 0 while it starts.</summary>
    public int DefaultFrom { get; init; }

    /// <summary>The sender's <c>kv.tombstones.gc-grace</c>; null = it is off.</summary>
    public TimeSpan? Grace { get; init; }

    /// <summary>The sender has yet to merge the backups of a restored ring.</summary>
    internal bool IsRestoring { get; init; }

    /// <summary>The sender has loaded a snapshot, and does not know yet that most founders have loaded it.</summary>
    internal bool AwaitsApproval { get; init; }

    /// <summary>The sender's <c>kv.node.zone</c>; null = it has none, or its data is not open yet.</summary>
    internal string? Zone { get; init; }

    /// <summary>The sender's data is not open yet, or it only asks for a ring.</summary>
    internal bool IsStarting => DefaultFrom == 0;
}

/// <summary>
/// Announces the sender's ring version. A receiver with another version answers with <see cref="RingNews"/>.
/// </summary>
public sealed record RingDigest(string Node, ulong Ring) : RingMessage(Node);

/// <summary>Carries the sender's ring state. A receiver that knows more answers with its own state.</summary>
/// <param name="State">Who is in the ring, as text.</param>
/// <param name="IsAnswer">Marks an answer, which gets no answer itself. A node adopts a state only after saving it, so
/// two nodes that cannot save would otherwise answer each other for ever.</param>
public sealed record RingNews(string Node, string State, bool IsAnswer = false) : RingMessage(Node);
