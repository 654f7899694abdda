namespace KvHttp.Metrics;

/// <summary><c>/metrics</c>: what the node measures, for Prometheus.</summary>
internal sealed class MetricsRoute(MeterReader meters)
{
    public ValueTask HandleAsync(HttpContext context) =>
        context.SendAsync(200, MetricsText.ContentType, meters.Read());
}
