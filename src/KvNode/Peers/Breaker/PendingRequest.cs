namespace KvNode.Peers.Breaker;

/// <summary>
/// An unanswered request, linked into its peer's <see cref="PendingRequests"/>. Only that peer changes it.
/// </summary>
/// <param name="asker">Who is told when the peer is lost.</param>
/// <param name="isOfRead">Whether a client's read waits for it, as for a replica read or a write-back.</param>
internal sealed class PendingRequest(IActorRef asker, bool isOfRead = false)
{
    public IActorRef Asker { get; } = asker;

    public bool IsOfRead { get; } = isOfRead;

    public RequestKind Kind { get; init; }

    /// <summary>The size of the value sent to the peer.</summary>
    public int Bytes { get; init; }

    /// <summary>
    /// A poll for changes, or a forwarded transaction. It waits for others than the peer's disk, so it counts neither
    /// for nor against the peer's health.
    /// </summary>
    public bool IsPoll { get; init; }

    /// <summary>In the unit of the time provider's timestamps.</summary>
    public long StartedAt { get; set; }

    /// <summary>False before it is put in the list, and after it was taken out.</summary>
    public bool IsOpen { get; set; }

    public PendingRequest? Older { get; set; }

    public PendingRequest? Newer { get; set; }
}
