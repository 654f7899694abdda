namespace KvNode.Transactions;

/// <summary>
/// Limits how many steps a node's procedures run at once. Otherwise a few transactions of 128 keys would reach the
/// limit of pending requests to a peer, and other clients' requests would fail. Only an early prepare may wait for a
/// queued step, and those get at most half of the room, so the limit causes no deadlock. Thread-safe.
/// </summary>
internal sealed class StepLimiter(int limit)
{
    private readonly Lock _lock = new();
    private readonly Queue<TimedReply> _waiting = [];
    private int _running;

    public bool TryEnter() => TryEnterBelow(limit);

    public bool TryEnterEarly() => TryEnterBelow(limit / 2);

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

    private bool TryEnterBelow(int most)
    {
        lock (_lock)
        {
            if (_running >= most)
                return false;
            _running++;
            return true;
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
