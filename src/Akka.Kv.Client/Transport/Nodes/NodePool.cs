using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Akka.Kv.Client.Transport.Http;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The nodes of a client. One that has failed is avoided until a probe finds it ready, so that no write is risked on a
/// node that may hang. Probes ride on calls: an idle client sends nothing.
/// </summary>
internal sealed class NodePool(
    Node[] nodes, HttpSender sender, TimeSpan attemptTimeout, ILogger log, Clock clock, CancellationToken closed)
{
    private readonly Node[] _sorted = [.. nodes.OrderBy(node => node.ToString(), StringComparer.Ordinal)];
    private uint _turn = (uint)RandomNumberGenerator.GetInt32(nodes.Length);

    public IReadOnlyList<Node> Nodes => nodes;

    /// <summary>Whether every node has been failing for longer than a hiccup lasts.</summary>
    public bool IsDown => Array.TrueForAll(nodes, node => node.FailingSince <= clock.Now - (attemptTimeout / 5));

    /// <summary>Null if the client does not prefer replicas.</summary>
    public required ReplicaRouter? Router { get; init; }

    /// <summary>
    /// Takes the nodes in turn. But ballots from different nodes outbid each other, while one node queues them. So for
    /// a key's ballots, all clients with the same URLs try them in one order.
    /// </summary>
    /// <param name="key">Null unless the call is for a single key.</param>
    public Attempts Begin(RoutingKey? key)
    {
        foreach (var node in nodes)
        {
            if (node.IsAvoided)
                ProbeIfDue(node);
        }

        var (order, turn) = key is { NeedsBallot: true, Text: var contended }
            ? (_sorted, StableHashOf(contended))
            : (nodes, Interlocked.Increment(ref _turn));
        var first = (int)(turn % nodes.Length);
        if (Router is null || key is not var (text, needsBallot))
            return new(order, first);

        Router.LookUpIfDue();
        // A node whose share is unknown keeps its turn, or the first node to tell its share could get all requests.
        if (order[first] is { Share: null, Health: NodeHealth.Good })
            return new(order, first);
        return new(
            needsBallot ? ReplicaRouter.Agreed(order, text, first) : ReplicaRouter.Nearest(order, text, turn),
            first: 0);
    }

    public void ProbeIfDue(Node node)
    {
        if (!closed.IsCancellationRequested && node.TryBeginProbe(clock.Now))
            _ = ProbeInBackgroundAsync(node);
    }

    /// <param name="failure">Null if the node has served a request.</param>
    public void Report(Node node, Failure? failure)
    {
        if (failure is null && node.Restore())
            log.NodeRestored(node.Url);
        else if (failure is { Kind: not FailureKind.Refused } && node.Avoid(clock.Now, failure.RetryAfter))
            log.NodeAvoided(failure.Text, Nodes.Count > 1 ? " Other nodes are preferred until it is ready again." : "");
    }

    /// <returns>Null if the node is ready.</returns>
    public async Task<Failure?> ProbeAsync(Node node, CancellationToken cancellationToken)
    {
        var (_, failure) = await sender.SendAsync(node, Request.Probe, _ => true, attemptTimeout, cancellationToken)
            .ConfigureAwait(false);
        // A proxy may not route the probe. Only a real request can tell then.
        var isUnrouted = failure is { Kind: FailureKind.Refused }
            or { ProblemType: null, Status: < HttpStatusCode.InternalServerError };
        Report(node, isUnrouted ? null : failure);
        return failure;
    }

    /// <summary>A string's own hash code differs from process to process.</summary>
    private static uint StableHashOf(string key) =>
        BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(key)));

    private async Task ProbeInBackgroundAsync(Node node)
    {
        // Cancelled when the client is disposed of; any other failure is the probe's result.
        await ((Task)ProbeAsync(node, closed)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        node.EndProbe();
    }
}
