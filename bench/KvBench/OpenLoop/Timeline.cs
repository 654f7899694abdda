using HdrHistogram;

namespace KvBench.OpenLoop;

/// <summary>The results of an open loop's requests, ordered by the time at which they were due.</summary>
internal sealed class Timeline(IEnumerable<Exchange> exchanges)
{
    private readonly Exchange[] _byTime = [.. exchanges.OrderBy(exchange => exchange.Due)];

    public IReadOnlyList<Exchange> Between(TimeSpan from, TimeSpan to) =>
        [.. _byTime.Where(exchange => exchange.Due >= from && exchange.Due < to)];

    /// <summary>A latency percentile of the successful requests, in milliseconds, to three digits.</summary>
    public static double Percentile(IEnumerable<Exchange> exchanges, double share)
    {
        var ticks = new LongHistogram(TimeSpan.TicksPerMinute, numberOfSignificantValueDigits: 3);
        foreach (var exchange in exchanges.Where(exchange => exchange.IsSuccess))
            ticks.RecordValue(exchange.Took.Ticks);
        return ticks.TotalCount == 0
            ? double.NaN
            : TimeSpan.FromTicks(ticks.GetValueAtPercentile(100 * share)).TotalMilliseconds;
    }

    /// <summary>
    /// The time from <paramref name="from"/> to the end of the last window that fails the condition; zero if none
    /// fails.
    /// </summary>
    public TimeSpan Until(
        TimeSpan from, TimeSpan to, TimeSpan window, Func<IReadOnlyList<Exchange>, bool> condition)
    {
        var last = TimeSpan.Zero;
        for (var start = from; start + window <= to; start += window)
        {
            if (!condition(Between(start, start + window)))
                last = start + window - from;
        }

        return last;
    }
}
