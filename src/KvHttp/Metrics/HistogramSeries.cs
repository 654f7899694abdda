namespace KvHttp.Metrics;

/// <summary>Counts measurements by bucket.</summary>
/// <param name="bounds">Inclusive upper bounds of the buckets, ascending.</param>
internal sealed class HistogramSeries(IReadOnlyList<double> bounds) : MetricSeries
{
    private readonly long[] _counts = new long[bounds.Count + 1];
    private double _sum;

    public override void Record(double value)
    {
        var bucket = 0;
        while (bucket < bounds.Count && value > bounds[bucket])
            bucket++;
        Interlocked.Increment(ref _counts[bucket]);
        Add(ref _sum, value);
    }

    public override void WriteTo(MetricsText text, string name, string labels)
    {
        var separator = labels == "" ? "" : ",";
        var count = 0L;
        for (var bucket = 0; bucket < _counts.Length; bucket++)
        {
            count += Interlocked.Read(ref _counts[bucket]);
            var bound = bucket < bounds.Count ? bounds[bucket] : double.PositiveInfinity;
            text.Sample($"{name}_bucket", $"{labels}{separator}le=\"{MetricsText.Number(bound)}\"", count);
        }

        text.Sample($"{name}_sum", labels, Volatile.Read(ref _sum));
        text.Sample($"{name}_count", labels, count);
    }
}
