namespace KvHttp.Metrics;

/// <summary>The Prometheus metric type.</summary>
internal enum MetricKind
{
    Counter,
    Gauge,
    Histogram,
}
