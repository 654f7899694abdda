namespace KvHttp.Load;

/// <summary>
/// Computes the concurrency limit. It stays at its maximum until a standing queue forms, that is, until even the
/// quickest answer is late (the signal of CoDel, Nichols and Jacobson 2012). It then drops to the number of requests
/// answered per interval, which keeps waits near one interval (Little's law). Once nothing is refused, it only doubles
/// each interval, because the refused clients may all retry at once. The <see cref="Baseline"/> is no part of a wait.
/// </summary>
/// <param name="MaxLimit">The limit while the node keeps up.</param>
/// <param name="TooLong">The node is overloaded when the quickest request of an interval waits longer.</param>
internal readonly record struct StandingQueue(int MaxLimit, TimeSpan TooLong)
{
    /// <summary>The lowest limit: enough to keep a node busy, and too few to form a queue.</summary>
    public const int MinLimit = 64;

    private const int QuickIntervals = 20;
    private const double Fading = 0.8;

    /// <summary>How often the limit is recomputed.</summary>
    public TimeSpan Interval => TooLong / 2;

    /// <summary>What slow links and disks add to every request; zero if that is less than an interval.</summary>
    public TimeSpan Baseline { get; init; }

    /// <summary>For so long yet, a quick answer proves that the hardware is not slow.</summary>
    private TimeSpan KnownQuick { get; init; }

    /// <summary>
    /// Updates the baseline. Stalls and overloaded replicas look like slow hardware, so it is capped, and stays zero
    /// for a while after a quick answer under load.
    /// </summary>
    public StandingQueue Learn(in LoadInterval seen)
    {
        var knownQuick = (ProvesQuickHardware(seen) ? QuickIntervals * Interval : KnownQuick) - seen.Length;
        if (knownQuick > TimeSpan.Zero)
            return this with { KnownQuick = knownQuick };

        var baseline = Shorter(EstimateBaseline(seen), 2 * TooLong);
        return this with { Baseline = baseline < Interval ? TimeSpan.Zero : baseline, KnownQuick = TimeSpan.Zero };
    }

    /// <summary>The limit for the next interval.</summary>
    /// <param name="limit">The limit of the interval that has just ended.</param>
    public int Next(int limit, in LoadInterval seen)
    {
        var answered = seen.Answered * ((Baseline + Interval) / seen.Length);
        // A queue that has outgrown the deadline yields no answers at all.
        if (seen.Answered > 0 ? seen.Quickest > Baseline + TooLong : seen.TimedOut >= MinLimit)
            return Within(answered);
        if (limit >= MaxLimit)
            return MaxLimit;
        if (seen.Refused == 0)
            return Within(limit * Math.Pow(2, seen.Length / Interval));
        // Slow hardware answers in waves, and an interval between two says nothing about the throughput.
        var isUncertain = seen.Answered == 0 || (Baseline > TimeSpan.Zero && !HasQueue(seen));
        return Within(isUncertain ? Math.Max(limit, answered) : answered);
    }

    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private bool ProvesQuickHardware(in LoadInterval seen) =>
        Baseline == TimeSpan.Zero && seen.Answered >= MinLimit && seen.Quickest < Interval;

    /// <summary>A full lane gives no new sample: a queue makes the old one fade, and answers bound it.</summary>
    private TimeSpan EstimateBaseline(in LoadInterval seen)
    {
        if (seen.Refused == 0)
            return seen.Unloaded ?? Baseline;
        var estimate = seen.Unloaded ?? (HasQueue(seen) ? Baseline * Fading : Baseline);
        return seen.Answered > 0 ? Shorter(estimate, seen.Quickest) : estimate;
    }

    private bool HasQueue(in LoadInterval seen) => seen.Quickest > Baseline + Interval / 2;

    private int Within(double limit) => (int)Math.Clamp(limit, Math.Min(MinLimit, MaxLimit), MaxLimit);
}
