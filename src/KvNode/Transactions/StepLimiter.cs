namespace KvNode.Transactions;

/// <summary>
/// Limits how many steps a node's procedures run at once. Otherwise a few transactions of 128 keys would reach the
/// limit of pending requests to a peer, and other clients' requests would fail. A running step never waits for a queued
/// one, so the limit causes no deadlock. Thread-safe.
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

    /// <param name="waiter">Is sent this limiter once its step may run.</param>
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
            // That waiter has timed out, so the next one gets the room.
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
