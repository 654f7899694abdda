namespace KvNode.MultiNode;

/// <summary>Clients increment a counter through two of three nodes, while the third is refilled.</summary>
[Needs(Need.Time)]
public sealed class ConditionMoveSpecs : IAsyncLifetime
{
    private const int Step = 15;
    private const string Three = "kv.replication.default-from=3";

    private readonly TestCluster _cluster = TestCluster.Empty();
    private CounterLoad _load = null!;

    public async Task InitializeAsync()
    {
        TestNode[] nodes = [_cluster.Add(), _cluster.Add(), _cluster.Add()];
        await Task.WhenAll(nodes.Select(node => _cluster.Start(node, [.. Repairs.Quick, Three])));
        await nodes.AreFounded();
        _load = new CounterLoad([nodes[0].Client, nodes[1].Client], clients: 4);
        await _load.WaitForProgress(Step);
    }

    public async Task DisposeAsync()
    {
        await using (_cluster)
            await _load.DisposeAsync();
    }

    [Fact]
    public async Task No_increment_is_lost_or_doubled_while_an_emptied_node_is_refilled()
    {
        var emptied = _cluster[2];
        var large = await _cluster[0].Client.Put("large", new string('x', 200_000), "ack=3");
        Assert.True(large.IsSuccess, $"{large}");
        await emptied.Stop();
        emptied.Empty();

        await emptied.Join(_cluster[0], Three, "kv.repair.move-rate=1KiB", "kv.hints.catch-up-timeout=0s");
        await _load.WaitForProgress(Step);
        Assert.Contains("is being refilled", emptied.Host.Status.Reason);
        await emptied.Stop();
        await emptied.Join(_cluster[0], Three);
        await Eventually.Holds(
            () => Task.FromResult(emptied.Host.Status), status => status.IsReady, "it is refilled", Repairs.Patience);
        await _load.WaitForProgress(Step);

        await _load.StopAndCheck();
        await _cluster[0].Stop();
        Assert.Equal(201, (int?)(await emptied.Client.PutIf(large.IfMatch, "large", "small")).Status);
    }
}
