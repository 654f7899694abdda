namespace KvHttp.Traffic;

/// <summary>An immutable histogram of request latencies, bucketed by <see cref="LatencyScale"/>.</summary>
internal sealed class LatencyHistogram
{
    public static readonly LatencyHistogram Empty = new(new long[LatencyScale.Buckets]);

    private readonly long[] _counts;

    private LatencyHistogram(long[] counts)
    {
        _counts = counts;
        Total = counts.Sum();
    }

    public long Total { get; }

    /// <summary>Copies the counts while other threads keep incrementing them.</summary>
    public static LatencyHistogram CopyOf(long[] counts)
    {
        var copy = new long[LatencyScale.Buckets];
        for (var bucket = 0; bucket < copy.Length; bucket++)
            copy[bucket] = Interlocked.Read(ref counts[bucket]);
        return new LatencyHistogram(copy);
    }

    /// <summary>What was counted since an earlier copy of the same counts.</summary>
    public LatencyHistogram Since(LatencyHistogram earlier) =>
        new([.. _counts.Zip(earlier._counts, (now, before) => now - before)]);

    /// <summary>The latency at a quantile (above 0, up to 1); null when the histogram is empty.</summary>
    public TimeSpan? Quantile(double share)
    {
        if (Total == 0)
            return null;
        var left = (long)Math.Ceiling(share * Total);
        var bucket = 0;
        while ((left -= _counts[bucket]) > 0)
            bucket++;
        return LatencyScale.MiddleOf(bucket);
    }
}
