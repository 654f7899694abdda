namespace KvNode.Transactions;

/// <summary>
/// Bounds the steps that a node's procedures run at once. A few transactions of 128 keys would otherwise use up the
/// requests that may be open at a peer, and fail everyone's. No step waits for a later one. Thread-safe.
/// </summary>
internal sealed class StepLimiter(int limit)
{
    private readonly Lock _lock = new();
    private readonly Queue<TimedReply> _waiting = [];
    private int _running;

    public bool TryEnter()
    {
        lock (_lock)
        {
            if (_running == limit)
                return false;
            _running++;
            return true;
        }
    }

    /// <param name="waiter">Is sent this window once it has entered.</param>
    public void Await(TimedReply waiter)
    {
        lock (_lock)
        {
            _waiting.Enqueue(waiter);
            if (!TryEnter())
                return;
        }

        Leave();
    }

    public void Leave()
    {
        while (NextOrLeave() is { } waiter && !waiter.TryAnswer(this))
        {
            // Its time has passed.
        }
    }

    private TimedReply? NextOrLeave()
    {
        lock (_lock)
        {
            if (!_waiting.TryDequeue(out var waiter))
                _running--;
            return waiter;
        }
    }
}
