using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>A ring is healthy while most of its nodes run, and all that run are ready.</summary>
internal static class RingHealth
{
    private static readonly HttpClient Http =
        new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(10) };

    public static async Task<HealthCheckResult> OfRingAsync(
        IReadOnlyList<NodeResource> running, int count, CancellationToken cancellationToken)
    {
        if (running.Count <= count / 2)
            return HealthCheckResult.Unhealthy($"Only {running.Count} of {count} nodes run. Start the others.");
        var results = await Task.WhenAll(running.Select(node => OfNodeAsync(node, cancellationToken)))
            .ConfigureAwait(false);
        return results.FirstOrDefault(
            result => result.Status != HealthStatus.Healthy,
            HealthCheckResult.Healthy($"{running.Count} of {count} nodes are ready."));
    }

    public static async Task<HealthCheckResult> OfNodeAsync(NodeResource node, CancellationToken cancellationToken)
    {
        try
        {
            using var answer = await Http.GetAsync($"{node.Url}/health/ready", cancellationToken).ConfigureAwait(false);
            if (answer.IsSuccessStatusCode)
                return HealthCheckResult.Healthy();
            var reason = await answer.Content.ReadAsStringAsync(cancellationToken).ConfigureAwait(false);
            return HealthCheckResult.Unhealthy($"{node.Name} is not ready: {reason.Trim()}");
        }
        catch (Exception e) when (
            e is HttpRequestException or TaskCanceledException && !cancellationToken.IsCancellationRequested)
        {
            return HealthCheckResult.Unhealthy($"{node.Name} does not answer: {e.Message}");
        }
    }
}
