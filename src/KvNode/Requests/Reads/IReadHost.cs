namespace KvNode.Requests;

/// <summary>
/// What a <see cref="PlainRead"/> needs of its node: its request, its replicas, and a carrier for its messages.
/// Replicas are positions in the <see cref="ReadOrder"/>. No method calls back before it has returned.
/// </summary>
internal interface IReadHost
{
    ClientRequest Request { get; }

    Quorum Quorum { get; }

    /// <summary>The ring version to send to the replicas.</summary>
    ulong RingVersion { get; }

    ReplicationSettings Settings { get; }

    ExtraAsks Extra { get; }

    /// <summary>Whether no hedge may replace the first replica.</summary>
    bool Insists { get; }

    /// <summary>The version that this node's replica will probably send, so that the others need not.</summary>
    Version ExpectedHere { get; }

    /// <summary>Milliseconds since the Unix epoch: what has expired by then is not found.</summary>
    long ExpiryTime { get; }

    /// <summary>The median latency of reads from this node's own replicas.</summary>
    TimeSpan OwnMedian { get; }

    /// <summary>By the clock of <see cref="ReplicaRequest.Deadline"/>.</summary>
    TimeSpan Now { get; }

    /// <summary>The 95th percentile of the latency of reads from that replica's node.</summary>
    TimeSpan Percentile95Of(int replica);

    string NameOf(int replica);

    /// <summary>Moves the node's clock past a version that was read.</summary>
    void Observe(Version seen);

    /// <summary>Chooses the quorum and the replicas again, from the current ring.</summary>
    void Renew();

    /// <summary>Arranges for <see cref="PlainRead.OnHedgeDue"/>.</summary>
    void ScheduleHedge(TimeSpan due);

    /// <summary>Arranges for <see cref="PlainRead.OnDeadline"/>.</summary>
    void ScheduleDeadline();

    /// <summary>The answer goes to <see cref="PlainRead.OnAnswer"/>.</summary>
    void Ask(int round, int replica, ReplicaRequest request);

    void Answer(ClientReply reply);
}
