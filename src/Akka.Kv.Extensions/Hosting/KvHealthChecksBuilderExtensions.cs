using Akka.Kv.Extensions.Health;
using Akka.Kv.Extensions.Hosting;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Checks the ring through the registered <c>IKvClient</c>, such as that of <c>AddKvClient</c>.</summary>
public static class KvHealthChecksBuilderExtensions
{
    /// <summary>Adds a check that fails if a quorum read does, and is degraded while a node is not ready.</summary>
    /// <param name="builder">The application's health checks.</param>
    /// <param name="name">The name in the report.</param>
    /// <param name="probeKey">The key that is read. It need not exist, but the API key must grant it.</param>
    /// <param name="failureStatus">What a failed read reports; by default unhealthy.</param>
    /// <param name="tags">For selecting checks.</param>
    /// <param name="timeout">The check fails after this time. By default only the client's timeouts apply.</param>
    public static IHealthChecksBuilder AddKv(
        this IHealthChecksBuilder builder, string name = "akka-kv", string probeKey = "health",
        HealthStatus? failureStatus = null, IEnumerable<string>? tags = null, TimeSpan? timeout = null) =>
        builder.AddKeyedKv(clientKey: null, name, probeKey, failureStatus, tags, timeout);

    /// <summary>As <see cref="AddKv"/>, for a client of <c>AddKeyedKvClient</c>, whose key is in the name.</summary>
    public static IHealthChecksBuilder AddKeyedKv(
        this IHealthChecksBuilder builder, string? clientKey, string? name = null, string probeKey = "health",
        HealthStatus? failureStatus = null, IEnumerable<string>? tags = null, TimeSpan? timeout = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(probeKey);
        return builder.Add(new(
            name ?? $"akka-kv:{clientKey}",
            services => new KvHealthCheck(RegisteredClient.In(services, "The health check", clientKey), probeKey),
            failureStatus, tags, timeout));
    }
}
