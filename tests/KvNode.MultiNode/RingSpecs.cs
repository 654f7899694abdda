namespace KvNode.MultiNode;

/// <summary>Three nodes keep one ring, whoever changes it.</summary>
[Collection(nameof(SharedRing))]
public sealed class RingSpecs(SharedRing shared)
{
    [Fact]
    public async Task Nodes_that_have_started_know_of_each_other_that_they_have_and_that_none_has_lost_anything()
    {
        var ring = await shared.Cluster.Nodes.Agree(
            "all know that all have started", known => known.Nodes.All(node => node.Incarnation > 0));

        Assert.All(ring.Nodes, node => Assert.False(node.HasLostData));
    }

    [Fact]
    public async Task Requests_through_all_nodes_succeed_while_the_ring_changes_again_and_again()
    {
        await using var cluster = await TestCluster.Start(3);
        using var over = new CancellationTokenSource();
        var clients = cluster.Nodes.Select(async node =>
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
            await cluster[i % 3].Change(Undone(cluster[i % 3].Address));
        await over.CancelAsync();

        Assert.All(await Task.WhenAll(clients), count => Assert.True(count > 0));
    }

    /// <summary>Gives the ring another version, and moves nothing.</summary>
    private static Together Undone(string address) => new([new TakeOut(address), new CancelMove()]);
}
