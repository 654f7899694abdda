namespace KvHttp.Load;

/// <summary>
/// Keeps a lane's limit at what the front answers in time (<see cref="StandingQueue"/>). Thread-safe; a request at the
/// boundary between two intervals may count in either.
/// </summary>
/// <param name="lane">Its present limit is the highest.</param>
/// <param name="tooLong">See <see cref="StandingQueue"/>; null = any wait will do.</param>
internal sealed class AdaptiveLimit(Lane lane, TimeSpan? tooLong)
{
    private const long None = long.MaxValue;

    private readonly long _interval = tooLong?.Ticks / 2 ?? None;
    private StandingQueue _queue = new((int)lane.Limit, tooLong ?? TimeSpan.Zero);
    private long _intervalBegan;
    private int _answered;
    private int _refused;
    private int _timedOut;
    private long _quickest = None;
    private long _unloaded = None;

    public Lane Lane => lane;

    /// <summary>A request that enters now shows how long links and disks take without a queue.</summary>
    public bool IsUnloaded => lane.Taken <= StandingQueue.MinLimit;

    /// <summary>Call it when a request arrives: an interval of answers alone would seem to refuse nobody.</summary>
    /// <param name="now">Since any fixed moment.</param>
    public void Advance(TimeSpan now)
    {
        var began = Volatile.Read(ref _intervalBegan);
        if (now.Ticks - began >= _interval
            && Interlocked.CompareExchange(ref _intervalBegan, now.Ticks, began) == began)
        {
            EndInterval(TimeSpan.FromTicks(now.Ticks - began));
        }
    }

    public void CountRefused() => Interlocked.Increment(ref _refused);

    /// <summary>A quick failure says nothing about the load.</summary>
    public void CountFailed(TimeSpan took)
    {
        if (took > tooLong)
            Interlocked.Increment(ref _timedOut);
    }

    /// <param name="wasUnloaded"><see cref="IsUnloaded"/> when the request had entered.</param>
    public void CountServed(TimeSpan began, TimeSpan now, bool wasUnloaded)
    {
        Interlocked.Increment(ref _answered);
        if (wasUnloaded)
            Lower(ref _unloaded, (now - began).Ticks);
        Lower(ref _quickest, (now - began).Ticks);
    }

    private static void Lower(ref long lowest, long ticks)
    {
        for (var seen = Volatile.Read(ref lowest); ticks < seen;)
            seen = Interlocked.CompareExchange(ref lowest, ticks, seen);
    }

    private static TimeSpan? Reset(ref long lowest) =>
        Interlocked.Exchange(ref lowest, None) is not None and var ticks ? TimeSpan.FromTicks(ticks) : null;

    private void EndInterval(TimeSpan length)
    {
        var seen = new LoadInterval(
            Interlocked.Exchange(ref _answered, 0),
            Interlocked.Exchange(ref _refused, 0),
            // A request that leaves at this moment may count as answered here, and its time in the next interval.
            Reset(ref _quickest) ?? TimeSpan.Zero,
            length,
            Reset(ref _unloaded),
            Interlocked.Exchange(ref _timedOut, 0));
        _queue = _queue.Learn(seen);
        lane.Limit = _queue.Next((int)lane.Limit, seen);
    }
}
