namespace KvHttp.Load;

/// <summary>
/// Admits as many concurrent requests of one kind as the front answers in time (<see cref="StandingQueue"/>).
/// Thread-safe; a request at the boundary between two intervals may count in either.
/// </summary>
/// <param name="maxLimit">Hard limit on concurrent requests.</param>
/// <param name="tooLong">See <see cref="StandingQueue"/>; null = any wait will do.</param>
internal sealed class LoadGate(int maxLimit, TimeSpan? tooLong)
{
    private readonly StandingQueue _queue = new(maxLimit, tooLong ?? TimeSpan.MaxValue);
    private readonly Admission _admission = new(maxLimit);
    private long _intervalBegan;
    private int _answered;
    private int _refused;
    private long _quickest = long.MaxValue;

    public int Limit => _admission.Limit;

    /// <summary>True: the caller must <see cref="Leave"/>.</summary>
    /// <param name="now">Since any fixed moment.</param>
    public bool TryEnter(TimeSpan now)
    {
        var began = Volatile.Read(ref _intervalBegan);
        if (now.Ticks - began >= _queue.Interval.Ticks
            && Interlocked.CompareExchange(ref _intervalBegan, now.Ticks, began) == began)
        {
            EndInterval(TimeSpan.FromTicks(now.Ticks - began));
        }

        if (_admission.TryEnter())
            return true;
        Interlocked.Increment(ref _refused);
        return false;
    }

    /// <param name="took">How long the request has waited for its answer; null = it was not served.</param>
    public void Leave(TimeSpan? took)
    {
        _admission.Leave();
        if (took is not { Ticks: var ticks })
            return;
        Interlocked.Increment(ref _answered);
        for (var seen = Volatile.Read(ref _quickest); ticks < seen;)
            seen = Interlocked.CompareExchange(ref _quickest, ticks, seen);
    }

    private void EndInterval(TimeSpan length)
    {
        var quickest = Interlocked.Exchange(ref _quickest, long.MaxValue);
        var seen = new LoadInterval(
            Interlocked.Exchange(ref _answered, 0),
            Interlocked.Exchange(ref _refused, 0),
            // A request that leaves at this moment may count as answered here, and its time in the next interval.
            TimeSpan.FromTicks(quickest == long.MaxValue ? 0 : quickest),
            length);
        _admission.Limit = _queue.Next(_admission.Limit, seen);
    }
}
