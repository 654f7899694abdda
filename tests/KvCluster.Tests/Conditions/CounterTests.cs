using System.Diagnostics;
using Xunit.Abstractions;

namespace KvCluster.Tests.Conditions;

/// <summary><c>KV_COUNTER_SECONDS=90</c> repeats the faults for so long.</summary>
[Collection(nameof(SharedRing))]
public sealed class CounterTests(SharedRing ring, ITestOutputHelper output)
{
    private const int Step = 10;

    [Fact]
    public async Task Sixteen_clients_lose_and_double_no_increment_while_nodes_are_killed_and_paused()
    {
        var (replicas, clock) = (await ring.Cluster.ReplicasOf(CounterLoad.Key), Stopwatch.StartNew());
        var length = TimeSpan.FromSeconds(Variable.Number("KV_COUNTER_SECONDS", 0));
        await using var load = new CounterLoad(ring.Clients, clients: 16);
        await load.WaitForProgress(Step);

        var rounds = 0;
        for (; rounds == 0 || clock.Elapsed < length; rounds++)
        {
            await Pause(replicas[rounds % replicas.Count], load);
            await Kill(replicas[(rounds + 1) % replicas.Count], load);
        }

        var count = await load.StopAndCheck();
        output.WriteLine($"{rounds} pauses and kills in {clock.Elapsed.TotalSeconds:F0} s; count {count}; {load}");
        await ring.WaitUntilServing();
    }

    private static async Task Pause(Node node, CounterLoad load)
    {
        node.Pause();
        try
        {
            await load.WaitForProgress(Step);
        }
        finally
        {
            node.Resume();
        }

        await load.WaitForProgress(Step);
    }

    private async Task Kill(Node node, CounterLoad load)
    {
        await node.Kill();
        try
        {
            await load.WaitForProgress(Step);
        }
        finally
        {
            await ring.Cluster.Restart(node);
        }

        await load.WaitForProgress(Step);
    }
}
