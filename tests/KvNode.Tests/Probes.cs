using KvNode.Health;
using KvNode.Replica;
using KvNode.Replica.Journaling;

namespace KvNode.Tests;

/// <summary>For tests that count a node's events or connections, which its health probes would add to.</summary>
internal static class Probes
{
    /// <summary>Returns when no probe is under way any more.</summary>
    public static async Task<NodeHost> WithoutProbes(this Task<NodeHost> start)
    {
        var node = await start;
        var monitor = await node.System.ActorSelection($"/user/{HealthMonitor.Name}").ResolveOne(Eventually.Patience);
        await monitor.GracefulStop(Eventually.Patience);
        var journal = await node.System.ActorSelection($"/user/{Journal.Name}").ResolveOne(Eventually.Patience);
        await journal.Ask<ProbeResult>(
            asker => new StorageProbe(ProbeKind.Commit, asker, 0), Eventually.Patience, CancellationToken.None);
        return node;
    }
}
