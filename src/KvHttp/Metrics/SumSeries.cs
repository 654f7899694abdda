namespace KvHttp.Metrics;

/// <summary>The running sum of a counter or an up-down counter.</summary>
internal sealed class SumSeries : MetricSeries
{
    private double _sum;

    public override void Record(double value) => Add(ref _sum, value);

    public override void WriteTo(MetricsText text, string name, string labels) =>
        text.Sample(name, labels, Volatile.Read(ref _sum));
}
