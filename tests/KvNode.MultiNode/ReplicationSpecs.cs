namespace KvNode.MultiNode;

/// <summary>All nodes run and reach one another.</summary>
[Collection(nameof(SharedRing))]
public sealed class ReplicationSpecs(SharedRing ring)
{
    private readonly TestCluster _cluster = ring.Cluster;

    [Fact]
    public async Task A_write_through_each_node_is_read_through_each_other()
    {
        foreach (var writer in _cluster.Nodes)
        {
            Assert.Equal(201, (int?)(await writer.Client.Put(writer.Address, writer.Address)).Status);
            foreach (var reader in _cluster.Nodes)
                Assert.Equal(writer.Address, (await reader.Client.Get(writer.Address)).Body);
        }
    }

    [Fact]
    public async Task A_delete_through_one_node_is_seen_through_each_other()
    {
        Assert.Equal(201, (int?)(await _cluster[0].Client.Put("deleted", "v")).Status);

        Assert.Equal(202, (int?)(await _cluster[1].Client.Delete("deleted")).Status);

        foreach (var reader in _cluster.Nodes)
            Assert.Equal(404, (int?)(await reader.Client.Get("deleted")).Status);
    }

    /// <summary>Each node was given the ring in another order.</summary>
    [Fact]
    public async Task A_write_through_any_node_reaches_the_first_replicas_of_its_key_and_no_other_node()
    {
        for (var i = 0; i < 12; i++)
        {
            var key = $"placed{i}";
            var copies = 1 + (i % 2);
            Assert.Equal(201, (int?)(await _cluster[i % 3].Client.Put(key, "v", $"ack=1&from={copies}")).Status);

            await HoldAlike(key, copies);
        }
    }

    [Fact]
    public async Task A_quorum_read_repairs_a_stale_replica()
    {
        Assert.Equal(201, (int?)(await _cluster[0].Client.Put("stale", "before", "ack=3")).Status);
        Assert.Equal(201, (int?)(await _cluster[0].Client.Put("stale", "after", "ack=2&from=2")).Status);
        Assert.Equal(2, (await _cluster.Held("stale")).Distinct().Count());

        Assert.Equal("after", (await _cluster[0].Client.Get("stale", "ack=3")).Body);

        await HoldAlike("stale", from: 3);
    }

    /// <summary>
    /// Waits until the first <paramref name="from"/> replicas hold one and the same entry, and the others nothing.
    /// </summary>
    private async Task HoldAlike(string key, int from)
    {
        var replicas = _cluster.ReplicasOf(key, from);
        await Eventually.Holds(
            () => _cluster.Held(key),
            held => held.Where((_, i) => replicas.Contains(_cluster[i])).Distinct().ToArray() is [not null],
            $"one entry of {key} on {string.Join(", ", replicas.Select(node => node.Address))}",
            TimeSpan.FromSeconds(10));
        Assert.Equal(from, (await _cluster.Held(key)).Count(entry => entry is not null));
    }
}
