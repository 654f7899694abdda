namespace KvNode.Requests;

/// <summary>
/// Limits the rate of replica requests, with bursts of up to one second's worth. Safe to use from all threads.
/// </summary>
internal sealed class AsksPerSecond(int limit, TimeProvider time)
{
    private readonly long _began = time.GetTimestamp();

    /// <summary>When the requests so far will be paid off, in ticks since the start.</summary>
    private long _paidAt;

    public bool TryAsk(int requests)
    {
        if (limit == 0)
            return false;
        var now = time.GetElapsedTime(_began).Ticks;
        while (true)
        {
            var paidAt = Interlocked.Read(ref _paidAt);
            var next = Math.Max(paidAt, now) + (requests * TimeSpan.TicksPerSecond / limit);
            // More than one second's worth is allowed only when nothing is owed.
            if (next > now + TimeSpan.TicksPerSecond && paidAt > now)
                return false;
            if (Interlocked.CompareExchange(ref _paidAt, next, paidAt) == paidAt)
                return true;
        }
    }
}
