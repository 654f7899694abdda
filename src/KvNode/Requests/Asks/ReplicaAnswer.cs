namespace KvNode.Requests;

/// <summary>What a <see cref="ReplicaAsk"/> tells its coordinator, once.</summary>
/// <param name="Round">The round in which it was asked.</param>
/// <param name="Replica">Position of the replica, as the coordinator counts.</param>
internal sealed record ReplicaAnswer(int Round, int Replica, ReplicaReply Reply)
{
    /// <summary>The key's replicas may have changed, so the request must start over.</summary>
    public bool IsMoved =>
        ReferenceEquals(Reply, NotAsked.Moved) || Reply is ReplicaFailed { Kind: FailureKind.RingChanged };

    /// <summary>Why the replica has not done what was asked; null = it has answered.</summary>
    public string? Fault => (Reply as ReplicaFailed)?.Reason ?? (Reply as NotAsked)?.Reason;
}
