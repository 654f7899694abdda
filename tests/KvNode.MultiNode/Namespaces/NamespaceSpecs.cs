using Xunit.Abstractions;

namespace KvNode.MultiNode.Namespaces;

/// <summary>Real processes and the kernel's TCP, on a network that fails.</summary>
[Needs(Need.NetworkNamespaces)]
public sealed class NamespaceSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    /// <summary><c>all</c>, or names of faults with commas between them.</summary>
    private const string Faults = "KV_NETWORK_FAULTS";

    /// <summary>One ends just after a retransmission by TCP, the other when members have been downed.</summary>
    private static readonly TimeSpan[] Lengths = [TimeSpan.FromSeconds(3.3), TimeSpan.FromSeconds(20)];

    /// <summary>After healing. Only the long runs demand it, and they need an idle machine.</summary>
    private static readonly TimeSpan ServesWithin = TimeSpan.FromSeconds(3);

    private readonly NamespaceCluster _cluster = new();

    [Fact]
    public async Task Three_nodes_one_cut_off_is_downed_its_keepers_move_and_both_return()
    {
        await _cluster.Start(3,
        [
            "kv.cluster.start-delay=0s", "kv.cluster.look-interval=300ms", "kv.cluster.move-at-once=128",
            "akka.cluster.split-brain-resolver.stable-after=1s", "akka.cluster.sharding.rebalance-interval=500ms",
            "akka.cluster.failure-detector.acceptable-heartbeat-pause=5s", .. BusyMachine.Settings,
        ]);

        var history = await Endure(
            [(NetworkFault.OneCut, _ => _cluster.FormOneCluster([1, 2]))],
            load => Task.WhenAll(load.RunFor(ServesWithin), EveryNodeTakesAWrite(load)));

        Assert.Contains(history, operation => operation is { Node: 0, IsAcknowledged: false });
        Assert.Contains("192.0.2.1:4053 was downed", _cluster.Nodes[1].Process.Output);
        Assert.DoesNotContain("ClusterSingletonManager: Singleton manager started", _cluster.Output);
        Assert.Matches(
            @"@192\.0\.2\.3:\d+ is marked as down",
            await _cluster.Nodes[0].Command("cluster", "down", "192.0.2.3:4053"));
    }

    [Fact, Needs(Need.LongNetworkRuns)]
    public Task Three_nodes_recover_from_every_fault() => EndureAll(3);

    [Fact, Needs(Need.LongNetworkRuns)]
    public Task Five_nodes_recover_from_every_fault() => EndureAll(5);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        output.WriteLine(_cluster.Output);
        await _cluster.DisposeAsync();
    }

    private async Task EndureAll(int size)
    {
        var names = Environment.GetEnvironmentVariable(Faults)!.Split(',');
        var faults = names is ["all"]
            ? NetworkFault.All
            : [.. names.Select(name => Assert.Single(NetworkFault.All, fault => fault.Name == name))];
        await _cluster.Start(size);
        await Endure(
            faults.SelectMany(
                _ => Lengths, (fault, length) => (fault, new Func<PacedLoad, Task>(load => load.RunFor(length)))),
            load => load.RunFor(ServesWithin));
    }

    private Task EveryNodeTakesAWrite(PacedLoad load)
    {
        var since = KvTesting.Load.Clock.Now;
        return Eventually.Holds(
            () => load.Operations.Where(done => done.IsWrite && done.IsAcknowledged && done.Start > since)
                .DistinctBy(done => done.Node).Count() == _cluster.Nodes.Count,
            "every node takes a write");
    }

    private async Task<IReadOnlyList<Operation>> Endure(
        IEnumerable<(NetworkFault, Func<PacedLoad, Task>)> faults, Func<PacedLoad, Task> recovers)
    {
        var objections = new List<string>();
        var load = new PacedLoad(_cluster.Nodes);
        await using (load)
        {
            await EveryNodeTakesAWrite(load);
            foreach (var (fault, lasts) in faults)
            {
                var round = await FaultRound.Run(_cluster, load, fault, () => lasts(load), () => recovers(load));
                output.WriteLine($"{DateTime.UtcNow:HH:mm:ss} {round.Describe(load.Operations)}");
                objections.AddRange(round.Objections(load.Operations));
            }
        }

        objections.AddRange(HistoryChecker.Objections(load.Operations));
        Assert.True(objections.Count == 0, string.Join('\n', objections));
        return load.Operations;
    }
}
