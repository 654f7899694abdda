using KvMessages.Admin;

namespace KvHttp.Traffic;

/// <summary>Cumulative counts at one point in time.</summary>
/// <param name="Latencies">Excludes refused requests.</param>
internal sealed record TrafficTotals(long Requests, long Errors, LatencyHistogram Latencies)
{
    public static readonly TrafficTotals None = new(0, 0, LatencyHistogram.Empty);

    /// <summary>The difference from earlier totals, as a sample.</summary>
    public TrafficSample Since(TrafficTotals earlier, DateTimeOffset began, TimeSpan length)
    {
        var latencies = Latencies.Since(earlier.Latencies);
        return new TrafficSample(
            began.ToUnixTimeMilliseconds(),
            (int)length.TotalSeconds,
            (int)(Requests - earlier.Requests),
            (int)(Errors - earlier.Errors),
            latencies.Quantile(0.5)?.TotalMilliseconds,
            latencies.Quantile(0.99)?.TotalMilliseconds);
    }
}
