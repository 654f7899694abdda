using KvNode.Membership;
using KvNode.MultiNode.Support;
using KvNode.Ring;

namespace KvNode.MultiNode;

/// <summary>Three nodes keep one ring, whoever changes it and whoever is away meanwhile.</summary>
public sealed class RingSpecs : IAsyncLifetime
{
    private TestCluster _cluster = null!;
    private Network _network = null!;

    public async Task InitializeAsync() => (_cluster, _network) = await TestCluster.StartDivisible(3);

    public async Task DisposeAsync()
    {
        _network.Heal();
        await _cluster.DisposeAsync();
    }

    [Fact]
    public async Task Nodes_that_have_started_know_of_each_other_that_they_have_and_that_none_has_lost_anything()
    {
        var ring = await Agreed("all know that all have started", ring => ring.Nodes.All(node => node.Incarnation > 0));

        Assert.All(ring.Nodes, node => Assert.False(node.HasLostData));
    }

    [Fact]
    public async Task A_change_reaches_all_and_one_that_was_away_when_it_is_back()
    {
        await _cluster[2].Stop();
        var version = await _cluster[0].Change(new Renew());
        await _cluster.Nodes.Take(2).Agree("two know it", ring => ring.Version == version);

        await _cluster.Start(_cluster[2]);

        await Agreed("all know it", ring => ring.Version == version);
    }

    [Fact]
    public async Task A_node_that_starts_with_an_old_ring_does_not_move_the_others_back()
    {
        await Agreed("all have started", ring => ring.Nodes.All(node => node.Incarnation > 0));
        var file = Path.Combine(_cluster[2].DataFolder, "ring");
        var old = await File.ReadAllTextAsync(file);
        var version = await _cluster[0].Change(new Renew());
        await Agreed("all know it", ring => ring.Version == version);
        await _cluster[2].Stop();
        await File.WriteAllTextAsync(file, old);

        await _cluster.Start(_cluster[2]);

        await Agreed("all know the newer one", ring => ring.Version == version);
    }

    [Fact]
    public async Task Changes_on_both_sides_of_a_cut_are_both_there_when_it_is_healed()
    {
        await Agreed("all have started", ring => ring.Nodes.All(node => node.Incarnation > 0));
        _network.Isolate(_cluster[2].Address);
        await Task.WhenAll(_cluster[0].Change(new Renew()), _cluster[2].Change(new Renew()));

        _network.Heal();

        await Agreed("both are known", ring => Lost(ring, 0) && Lost(ring, 2) && !Lost(ring, 1));
    }

    [Fact]
    public async Task A_node_that_has_lost_its_data_folder_has_a_new_incarnation_and_all_know_it()
    {
        var before = await Agreed("all have started", ring => ring.Nodes.All(node => node.Incarnation > 0));
        await _cluster[2].Stop();
        Directory.Delete(_cluster[2].DataFolder, recursive: true);

        await _cluster.Start(_cluster[2]);

        var ring = await Agreed("all know it", ring => Lost(ring, 2));
        Assert.Equal(before.Find(_cluster[2].Address)!.First, ring.Find(_cluster[2].Address)!.First);
        Assert.False(Lost(ring, 0) || Lost(ring, 1));
    }

    /// <summary>The node cannot save the ring that the others have: so it stays with its own.</summary>
    [Fact]
    public async Task A_coordinator_with_an_old_ring_gets_its_requests_through_when_it_has_the_new_one()
    {
        await Agreed("all have started", ring => ring.Nodes.All(node => node.Incarnation > 0));
        var stale = _cluster[0];
        var refusal = Directory.CreateDirectory(Path.Combine(stale.DataFolder, "ring.new"));
        var version = await _cluster[1].Change(Undone(_cluster[1].Address));
        await _cluster.Nodes.Skip(1).Agree("two know it", ring => ring.Version == version);

        Assert.Equal(504, (int?)(await stale.Client.Put("k", "refused", "timeout=300")).Status);
        Assert.Equal(504, (int?)(await stale.Client.Get("k", "timeout=300")).Status);
        Assert.True((await _cluster[1].Client.Put("k", "before")).IsSuccess);
        var (written, read) = (stale.Client.Put("l", "v", "timeout=20000"), stale.Client.Get("k", "timeout=20000"));
        refusal.Delete();

        Assert.True((await written).IsSuccess, (await written).ToString());
        Assert.Equal("before", (await read).Body);
        Assert.Equal(version, (await stale.Ring()).Version);
    }

    [Fact]
    public async Task Requests_through_all_nodes_succeed_while_the_ring_changes_again_and_again()
    {
        using var over = new CancellationTokenSource();
        var clients = _cluster.Nodes.Select(async node =>
        {
            var count = 0;
            for (; !over.IsCancellationRequested; count++)
            {
                var written = await node.Client.Put($"{node.Address} {count}", "v", "ack=3&from=3");
                Assert.True(written.IsSuccess, $"after {count}: {written}");
            }

            return count;
        }).ToList();

        for (var i = 0; i < 30; i++)
            await _cluster[i % 3].Change(Undone(_cluster[i % 3].Address));
        await over.CancelAsync();

        Assert.All(await Task.WhenAll(clients), count => Assert.True(count > 0));
    }

    /// <summary>Gives the ring another version, and moves nothing.</summary>
    private static Together Undone(string address) => new([new TakeOut(address), new CancelMove()]);

    private bool Lost(RingState ring, int node) => ring.Find(_cluster[node].Address)!.HasLostData;

    private Task<RingState> Agreed(string what, Func<RingState, bool> condition) =>
        _cluster.Nodes.Agree(what, condition);
}
