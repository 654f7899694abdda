namespace KvNode.Peers.Breaker;

/// <summary>The requests open at one peer, the oldest first. Only one thread may change them at a time.</summary>
internal sealed class PendingRequests
{
    private PendingRequest? _newest;

    /// <summary>
    /// The oldest request that no commit has overtaken. Those before it wait for something else than the peer's disk,
    /// such as a promise on their key, and so say nothing about the peer's speed.
    /// </summary>
    private PendingRequest? _firstInLine;

    public PendingRequest? Oldest { get; private set; }

    /// <summary>How long the last request has waited, as a difference of timestamps.</summary>
    public long LastWait { get; private set; }

    public long AgeAt(long now) => now - _firstInLine?.StartedAt ?? 0;

    /// <summary>Learns from a request that is about to be removed.</summary>
    /// <param name="isCommit">Whether the answer says that the peer has stored an entry or a promise.</param>
    public void NoteEnd(PendingRequest request, long now, bool isAnswered, bool isCommit)
    {
        if (!request.IsOpen || _firstInLine is null || request.StartedAt < _firstInLine.StartedAt)
            return;
        // A request that is given up early does not show that the peer has become faster.
        LastWait = Math.Max(now - request.StartedAt, isAnswered ? 0 : LastWait);
        if (isCommit && !request.IsOfRead)
            _firstInLine = request.Newer;
    }

    public void Add(PendingRequest request)
    {
        request.IsOpen = true;
        request.Older = _newest;
        if (_newest is null)
            Oldest = request;
        else
            _newest.Newer = request;
        _newest = request;
        _firstInLine ??= request;
    }

    /// <summary>False when the request is not in the list.</summary>
    public bool Remove(PendingRequest request)
    {
        if (!request.IsOpen)
            return false;
        request.IsOpen = false;
        if (_firstInLine == request)
            _firstInLine = request.Newer;
        if (request.Older is null)
            Oldest = request.Newer;
        else
            request.Older.Newer = request.Newer;
        if (request.Newer is null)
            _newest = request.Older;
        else
            request.Newer.Older = request.Older;
        request.Older = request.Newer = null;
        return true;
    }
}
