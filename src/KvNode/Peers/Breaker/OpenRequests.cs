namespace KvNode.Peers.Breaker;

/// <summary>A peer's unanswered requests, by what they wait for. Changed only under the peer's lock.</summary>
internal sealed class OpenRequests
{
    private readonly PendingRequests _writes = new();
    private readonly PendingRequests _scans = new();
    private readonly PendingRequests _polls = new();

    public PendingRequests Reads { get; } = new();

    /// <summary>Null if no request is open.</summary>
    public PendingRequest? Any => Reads.Oldest ?? _writes.Oldest ?? _scans.Oldest ?? _polls.Oldest;

    public PendingRequests ListOf(PendingRequest request) => request switch
    {
        { IsOfRead: true } => Reads,
        { IsPoll: true } => _polls,
        { Kind: RequestKind.Read } => _scans,
        _ => _writes,
    };

    /// <summary>
    /// How long the last request has waited, or the oldest open one if that is longer. Any thread may call it.
    /// </summary>
    /// <returns>A difference of timestamps.</returns>
    public long WaitAt(long now, bool isWrite) => isWrite
        ? Math.Max(_writes.LastWait, _writes.AgeAt(now))
        : Math.Max(Reads.LastWait, Math.Max(Reads.AgeAt(now), _scans.AgeAt(now)));
}
