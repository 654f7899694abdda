namespace KvMessages.Peer;

/// <summary>What nodes tell each other about themselves.</summary>
/// <param name="Node">Where the sender's remoting listens, as <c>host:port</c>: its name in the ring.</param>
/// <param name="Incarnation">Different in every run of that node; a new one means that it was restarted.</param>
public closed record PeerMessage(string Node, ulong Incarnation)
{
    /// <summary>The sender's <see cref="PeerProtocol"/>. Only probes and their answers carry it.</summary>
    internal uint Protocol { get; init; } = PeerProtocol.Current;
}

/// <summary>First message to a peer after a start; the answer is <see cref="PeerAlive"/>.</summary>
public sealed record PeerHello(string Node, ulong Incarnation) : PeerMessage(Node, Incarnation)
{
    /// <summary>
    /// The time of sending, in milliseconds of the sender's monotonic clock. The answer echoes it and adds the
    /// receiver's wall clock.
    /// </summary>
    public long? AskedAt { get; init; }

    /// <summary>How far the sender's data has come; null = it does not say.</summary>
    public FolderProgress? Own { get; init; }

    /// <summary>The last <see cref="Own"/> that the sender has heard from the receiver; null = none.</summary>
    public FolderProgress? Seen { get; init; }

    /// <summary>
    /// Answers the last message that the sender has heard from the receiver, and so spares the receiver a probe of its
    /// own. Null = none is recent.
    /// </summary>
    internal PeerAlive? Answer { get; init; }

    /// <summary>The milliseconds from the arrival of that message to this one, rounded down.</summary>
    internal long HeldFor { get; init; }
}

/// <summary>Describes the sender's cluster membership to a node that it does not see in the same cluster.</summary>
/// <param name="Seat">Address of the actor system that is the member.</param>
/// <param name="Members">Members that it reaches, itself included; 0: it is in no cluster.</param>
/// <param name="Leader">Address of the cluster's leader; empty: none.</param>
/// <param name="KnowsReceiver">Whether the receiver is a member of that cluster.</param>
/// <param name="WantsAnswer">Whether the receiver should answer with its own membership.</param>
public sealed record PeerCluster(
    string Node, ulong Incarnation, string Seat, int Members, string Leader, bool KnowsReceiver, bool WantsAnswer)
    : PeerMessage(Node, Incarnation);

/// <summary>The sender runs and serves.</summary>
public sealed record PeerAlive(string Node, ulong Incarnation) : PeerMessage(Node, Incarnation)
{
    /// <summary>Echoes the time in the <see cref="PeerHello"/> that this answers; null = there was none.</summary>
    public long? AskedAt { get; init; }

    /// <summary>
    /// The sender's wall clock, in milliseconds since the Unix epoch. It is valid only if <see cref="AskedAt"/> is set.
    /// </summary>
    public long Time { get; init; }

    /// <summary>What the sender takes for the ring's time, in the same unit; null = it does not know.</summary>
    public long? RingTime { get; init; }

    /// <summary>
    /// If not 0, the clocks have stepped back: <see cref="Time"/> is then the time that the sender carries on, and so
    /// many milliseconds ahead of its wall clock.
    /// </summary>
    internal long? Lead { get; init; }

    /// <summary>True until a majority of clocks has agreed in the sender's run.</summary>
    internal bool IsGuessing { get; init; }

    /// <summary>
    /// The sender's settings that should be the same on all nodes, one <c>key=value</c> a line.
    /// </summary>
    public string? Settings { get; init; }

    /// <summary>The sender's monotonic clock, for its peer's next <see cref="PeerHello.Answer"/> to echo.</summary>
    internal long? SentAt { get; init; }

    /// <summary>What is wrong with the sender, by its own account.</summary>
    internal NodeFaults Faults { get; init; }

    /// <summary>
    /// The sender's clock for <see cref="ForwardTransaction.Until"/>; null = it takes no forwarded transactions now.
    /// </summary>
    internal TimeSpan? ForwardClock { get; init; }

    /// <summary>The sender's usual round trip to a majority, plus its commit time; null = it does not say.</summary>
    internal TimeSpan? Latency { get; init; }

    internal NodeProfile Profile { get; init; }

    /// <inheritdoc cref="PeerHello.Own"/>
    public FolderProgress? Own { get; init; }

    /// <inheritdoc cref="PeerHello.Seen"/>
    public FolderProgress? Seen { get; init; }
}
