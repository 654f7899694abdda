namespace KvHttp.Load;

/// <summary>
/// Computes the concurrency limit. It stays at its maximum until a standing queue forms, that is, until even the
/// quickest answer is late (the signal of CoDel, Nichols and Jacobson 2012). It then drops to the number of requests
/// answered per interval, which keeps waits near one interval (Little's law). Once nothing is refused, it only doubles
/// each interval, because the refused clients may all retry at once.
/// </summary>
/// <param name="MaxLimit">The limit while the node keeps up.</param>
/// <param name="TooLong">The node is overloaded when the quickest request of an interval takes longer.</param>
internal readonly record struct StandingQueue(int MaxLimit, TimeSpan TooLong)
{
    /// <summary>
    /// The lowest limit: enough to keep a node busy. When the latency comes from a distant replica and not from a
    /// queue, a lower limit would only reduce throughput.
    /// </summary>
    public const int MinLimit = 64;

    /// <summary>How often the limit is recomputed.</summary>
    public TimeSpan Interval => TooLong / 2;

    /// <summary>The limit for the next interval.</summary>
    /// <param name="limit">The limit of the interval that has just ended.</param>
    public int Next(int limit, in LoadInterval seen)
    {
        var answered = seen.Answered * (Interval / seen.Length);
        if (seen.Answered > 0 && seen.Quickest > TooLong)
            return Within(answered);
        if (limit >= MaxLimit)
            return MaxLimit;
        if (seen.Refused == 0)
            return Within(limit * Math.Pow(2, seen.Length / Interval));
        return seen.Answered == 0 ? limit : Within(answered);
    }

    private int Within(double limit) => (int)Math.Clamp(limit, Math.Min(MinLimit, MaxLimit), MaxLimit);
}
