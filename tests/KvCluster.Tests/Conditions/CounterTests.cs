using System.Diagnostics;
using Xunit.Abstractions;

namespace KvCluster.Tests.Conditions;

/// <summary><c>KV_COUNTER_SECONDS=90</c> repeats the faults for this long.</summary>
[Collection(nameof(SharedRing))]
public sealed class CounterTests(SharedRing ring, ITestOutputHelper output)
{
    private const int Step = 10;

    [Fact, Needs(Need.Time)]
    public async Task Compare_and_set_and_increments_lose_and_double_nothing_while_nodes_are_killed_and_paused()
    {
        var replicas = await ring.Cluster.ReplicasOf(CounterLoad.Key);
        var clock = Stopwatch.StartNew();
        var length = TimeSpan.FromSeconds(LongRun.Number("KV_COUNTER_SECONDS", 0));
        var key = await KeyOn(replicas[0], replicas[1]);
        await using var load = new CounterLoad(ring.Clients, clients: 16);
        await using var increments = new IncrementLoad(ring, key, clients: 16);
        await Progress();

        var rounds = 0;
        for (; rounds == 0 || clock.Elapsed < length; rounds++)
        {
            await Pause(replicas[rounds % replicas.Count], Progress);
            await Kill(replicas[(rounds + 1) % replicas.Count], Progress);
        }

        var count = await load.StopAndCheck();
        output.WriteLine($"{rounds} pauses and kills in {clock.Elapsed.TotalSeconds:F0} s; count {count}; {load}");
        await increments.StopAndCheck();
        output.WriteLine($"increments: {increments}");
        await ring.WaitUntilServing();

        Task Progress() => Task.WhenAll(load.WaitForProgress(Step), increments.WaitForProgress(5 * Step));
    }

    private async Task<string> KeyOn(params Node[] nodes)
    {
        for (var i = 0; ; i++)
        {
            if (!nodes.Except(await ring.Cluster.ReplicasOf($"sum{i}")).Any())
                return $"sum{i}";
        }
    }

    private static async Task Pause(Node node, Func<Task> progress)
    {
        node.Pause();
        try
        {
            await progress();
        }
        finally
        {
            node.Resume();
        }

        await progress();
    }

    private async Task Kill(Node node, Func<Task> progress)
    {
        await node.Kill();
        try
        {
            await progress();
        }
        finally
        {
            await ring.Cluster.Restart(node);
        }

        await progress();
    }
}
