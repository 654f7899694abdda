namespace KvHttp.Load;

/// <summary>
/// A queue that has formed on a calm node, and has stopped growing. If most of it starts within half of the timeout,
/// the rest can finish in the other half, so it starts beyond the window instead of being refused.
/// </summary>
/// <param name="load">The cost in flight when the first request had to wait.</param>
internal sealed class Burst(long load, WindowLimits limits)
{
    private long _started = load;
    private long _waiting;
    private TimeSpan _lastArrival;
    private TimeSpan? _endedAt;
    private bool _loadsDisks;

    /// <summary>The most that may be in flight for the burst's sake.</summary>
    private long Room => _loadsDisks ? limits.RoomOfDisks() : limits.MaxSize;

    /// <summary>The requests that were sent together have all arrived. If more follow, it is no burst.</summary>
    public void End(TimeSpan now) => _endedAt = now;

    public void OnQueued(QueuedWork queued)
    {
        _waiting += queued.Work.Cost;
        _lastArrival = queued.Arrived;
        _loadsDisks |= !queued.Work.IsTiny;
    }

    public void OnStarted(QueuedWork queued)
    {
        _waiting -= queued.Work.Cost;
        _started += queued.Work.Cost;
    }

    public long RoomAt(TimeSpan now) =>
        _lastArrival < _endedAt && now - _lastArrival >= FairWindow.LongWait && _waiting <= _started ? Room : 0;
}
