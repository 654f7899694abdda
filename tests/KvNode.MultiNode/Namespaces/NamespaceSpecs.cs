using Xunit.Abstractions;

namespace KvNode.MultiNode.Namespaces;

/// <summary>Real processes and the kernel's TCP, on a network that fails.</summary>
[Needs(Need.NetworkNamespaces)]
public sealed class NamespaceSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    /// <summary>Lengthens the run: <c>all</c>, or names of faults with commas between them.</summary>
    private const string Faults = "KV_NETWORK_FAULTS";

    /// <summary>One of each kind that TCP takes differently. The other test cuts one node off in both ways.</summary>
    private static readonly string[] Brief = ["one-mute", "two-apart", "one-lossy", "one-reset"];

    /// <summary>One ends just after a retransmission by TCP, the other when members have been downed.</summary>
    private static readonly TimeSpan[] Lengths = [TimeSpan.FromSeconds(3.3), TimeSpan.FromSeconds(20)];

    /// <summary>After healing. Only the long runs demand it, and they need an idle machine.</summary>
    private static readonly TimeSpan ServesWithin = TimeSpan.FromSeconds(3);

    /// <summary>For a busy machine, and a cluster that forms without delay.</summary>
    private static readonly string[] Quick =
    [
        "kv.cluster.start-delay=0s", "kv.cluster.look-interval=300ms", "kv.cluster.move-at-once=128",
        "akka.cluster.sharding.rebalance-interval=500ms", "akka.cluster.failure-detector.acceptable-heartbeat-pause=5s",
        .. BusyMachine.Settings,
    ];

    private NamespaceCluster _cluster = new();

    [Fact]
    public async Task Three_nodes_one_cut_off_is_downed_its_keepers_move_and_both_return()
    {
        await _cluster.Start(3, [.. Quick, "akka.cluster.split-brain-resolver.stable-after=1s"]);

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

    [Fact]
    public async Task Nodes_recover_from_faults_of_the_network()
    {
        if (Environment.GetEnvironmentVariable(Faults) is { Length: > 0 } names)
        {
            await EndureLong(3, names.Split(','));
            output.WriteLine(_cluster.Output);
            await _cluster.DisposeAsync();
            _cluster = new();
            await EndureLong(5, names.Split(','));
        }
        else
        {
            await EndureBriefly();
        }
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        output.WriteLine(_cluster.Output);
        await _cluster.DisposeAsync();
    }

    private static IReadOnlyList<NetworkFault> Named(string[] names) =>
        [.. names.Select(name => Assert.Single(NetworkFault.All, fault => fault.Name == name))];

    /// <summary>Only with five nodes can two be cut off together from a majority.</summary>
    private async Task EndureBriefly()
    {
        await _cluster.Start(5, Quick);
        await Endure(
            Named(Brief).Select(fault => (fault, new Func<PacedLoad, Task>(load => load.RunFor(Lengths[0])))),
            EveryLinkWorks);
    }

    private async Task EndureLong(int size, string[] names)
    {
        var faults = names is ["all"] ? NetworkFault.All : Named(names);
        await _cluster.Start(size);
        await Endure(
            faults.SelectMany(
                _ => Lengths, (fault, length) => (fault, new Func<PacedLoad, Task>(load => load.RunFor(length)))),
            load => load.RunFor(ServesWithin));
    }

    /// <summary>The next fault may leave a majority only the links that the last one has hit.</summary>
    private async Task EveryLinkWorks(PacedLoad load)
    {
        var quorum = $"ack={_cluster.Nodes.Count}&timeout=2000";
        await Task.WhenAll(_cluster.Nodes.Select((node, i) => Eventually.Holds(
            () => node.Client.Put($"all{i}", "v", quorum), answer => answer.IsSuccess, $"node {i} writes to all",
            Eventually.Patience, 100)));
        // By then each client's earlier request, which may still fail, has ended.
        await EveryNodeTakesAWrite(load);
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
            await EveryLinkWorks(load);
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
