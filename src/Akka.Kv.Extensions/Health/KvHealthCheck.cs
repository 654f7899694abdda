using System.Net;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Akka.Kv.Extensions.Health;

/// <summary>Reads a key with the default quorum, and asks each configured node whether it is ready.</summary>
/// <remarks>The read fails fast, so that it does not wait behind a burst of other calls.</remarks>
internal sealed class KvHealthCheck(IKvClient client, string probeKey) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var reading = TryReadAsync(cancellationToken);
        var asking = client.CheckNodesAsync(cancellationToken);
        await Task.WhenAll(reading, asking).ConfigureAwait(false);
        var nodes = await asking.ConfigureAwait(false);
        var data = nodes.ToDictionary(node => node.Node.AbsoluteUri, object (node) => node.Problem ?? "ready");
        if (await reading.ConfigureAwait(false) is { } failure)
            return new(context.Registration.FailureStatus, Describe(failure), failure, data);
        var ready = nodes.Count(node => node.IsReady);
        var summary = $"Reads succeed. Nodes ready: {ready} of {nodes.Count}.";
        return ready == nodes.Count
            ? HealthCheckResult.Healthy(summary, data)
            : HealthCheckResult.Degraded(
                string.Join(' ', nodes.Select(node => node.Problem).OfType<string>().Prepend(summary)), data: data);
    }

    private string Describe(KvException failure) => failure.StatusCode switch
    {
        HttpStatusCode.Unauthorized => $"The API key is missing or unknown. {failure.Message}",
        HttpStatusCode.Forbidden =>
            $"The API key may not read '{probeKey}'. Give AddKv a probeKey that it may read. {failure.Message}",
        _ => $"A quorum read failed. {failure.Message}",
    };

    private async Task<KvException?> TryReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            await client.GetOrFailFastAsync(probeKey, cancellationToken).ConfigureAwait(false);
            return null;
        }
        catch (KvException e)
        {
            return e;
        }
    }
}
