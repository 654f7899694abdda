using KvTesting.Telemetry;

namespace KvNode.MultiNode.Support;

/// <summary>Reads what nodes measure, as Prometheus does.</summary>
internal sealed class MetricsClient : IDisposable
{
    private readonly HttpClient _http = new();

    public async Task<ExposedMetrics> Read(TestNode node) =>
        ExposedMetrics.Parse(await _http.GetStringAsync($"http://127.0.0.1:{node.Host.HttpPort}/metrics"));

    public void Dispose() => _http.Dispose();
}
