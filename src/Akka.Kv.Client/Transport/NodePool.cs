using System.Security.Cryptography;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client.Transport;

/// <summary>
/// The nodes of a client. One that has failed is avoided until a probe finds it ready, so that no write is risked on a
/// node that may hang. Probes ride on calls: an idle client sends nothing.
/// </summary>
internal sealed class NodePool(
    Node[] nodes, HttpSender sender, TimeSpan probeTimeout, ILogger log, Clock clock, CancellationToken closed)
{
    private static readonly Request Probe = new(HttpMethod.Get, "/health/ready");

    private uint _turn = (uint)RandomNumberGenerator.GetInt32(nodes.Length);

    public IReadOnlyList<Node> Nodes => nodes;

    public Attempts Begin()
    {
        foreach (var node in nodes)
        {
            if (node.TryBeginProbe(clock.Now))
                _ = ProbeInBackgroundAsync(node);
        }

        return new(nodes, (int)(Interlocked.Increment(ref _turn) % nodes.Length));
    }

    /// <param name="failure">Null if the node has served a request.</param>
    public void Report(Node node, Failure? failure)
    {
        if (failure is null && node.Restore())
            log.NodeRestored(node.Url);
        else if (failure is { Kind: not FailureKind.Refused } && node.Avoid(clock.Now, failure.RetryAfter))
            log.NodeAvoided(failure.Text);
    }

    /// <returns>Null if the node is ready.</returns>
    public async Task<Failure?> ProbeAsync(Node node, CancellationToken cancellationToken)
    {
        var (_, failure) = await sender.SendAsync(node, Probe, _ => true, probeTimeout, cancellationToken)
            .ConfigureAwait(false);
        // Any answer but 503 comes from a proxy that does not route the probe. Only a real request can tell then.
        Report(node, failure is { Kind: FailureKind.Refused } ? null : failure);
        return failure;
    }

    private async Task ProbeInBackgroundAsync(Node node)
    {
        // Cancelled when the client is disposed of; any other failure is the probe's result.
        await ((Task)ProbeAsync(node, closed)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        node.EndProbe();
    }
}
