namespace KvNode.Peers.Health;

/// <summary>The requests open at one peer, the oldest first. Only one thread may change them at a time.</summary>
internal sealed class PendingRequests
{
    private PendingRequest? _newest;

    public PendingRequest? Oldest { get; private set; }

    /// <summary>How long the last request has waited, as a difference of timestamps.</summary>
    public long LastWait { get; private set; }

    public long AgeAt(long now) => now - Oldest?.StartedAt ?? 0;

    /// <summary>A request that is given up early does not show that the peer has become faster.</summary>
    public void NoteWait(long wait, bool isAnswered) => LastWait = isAnswered ? wait : Math.Max(LastWait, wait);

    public void Add(PendingRequest request)
    {
        request.IsOpen = true;
        request.Older = _newest;
        if (_newest is null)
            Oldest = request;
        else
            _newest.Newer = request;
        _newest = request;
    }

    /// <summary>False when the request is not in the list.</summary>
    public bool Remove(PendingRequest request)
    {
        if (!request.IsOpen)
            return false;
        request.IsOpen = false;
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
