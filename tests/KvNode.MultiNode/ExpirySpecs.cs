using KvNode.MultiNode.Support;

namespace KvNode.MultiNode;

/// <summary>A value lives for its time to live, though a wall clock is wrong.</summary>
public sealed class ExpirySpecs
{
    private static readonly TimeSpan Right = TimeSpan.Zero;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Nodes_whose_clocks_are_behind_and_ahead_set_and_judge_expiry_by_the_time_of_the_ring()
    {
        await using var cluster = await TestCluster.Start(-TimeSpan.FromSeconds(50), Right, TimeSpan.FromHours(1));
        foreach (var clock in cluster.Nodes.Select(node => node.Host.Replication.Clock))
        {
            await Eventually.Holds(
                () => Task.FromResult(clock.Comparison.AtLeast), time => time.Earliest > long.MinValue
                    && time.Latest - time.Last > 49_000, "it has read both clocks", Limit);
        }

        var before = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

        await Eventually.Holds(
            () => cluster[0].Client.Put("k", "v", "ack=3&from=3&ttl=40000"), put => put.IsSuccess, "it is put", Limit);

        var after = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        // The lower bound allows for the round trip in which the clocks are read.
        Assert.InRange((await cluster.Held("k"))[0]!.ExpiresAt!.Value, before + 38_000, after + 40_001);
        foreach (var node in cluster.Nodes)
            Assert.Equal("v", (await node.Client.Get("k")).Body);
        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{cluster[2].Host.HttpPort}") };
        foreach (var scope in new[] { "", "&cluster=1" })
            Assert.Equal("k\nv", await http.GetStringAsync(new Uri($"/v0/entities?start=k{scope}", UriKind.Relative)));
        var report = await http.GetStringAsync(new Uri("/v0/replicas?id=k", UriKind.Relative));
        Assert.DoesNotContain("expired", report);
    }

    [Fact]
    public async Task A_value_that_a_node_with_a_slow_clock_took_alone_is_live_when_the_others_come()
    {
        await using var cluster = TestCluster.Empty();
        TestNode[] nodes = [cluster.Add(), cluster.Add(), cluster.Add()];
        nodes[0].ClockOffset = -TimeSpan.FromHours(1);
        await cluster.Start(nodes[0], "kv.storage.sweep-interval=100ms");
        Assert.True((await nodes[0].Client.Put("k", "alone", "ack=1&from=3&ttl=600000")).IsSuccess);

        await Task.WhenAll(cluster.Start(nodes[1]), cluster.Start(nodes[2]));

        var read = await Eventually.Holds(
            () => nodes[1].Client.Get("k", "ack=3&from=3"), get => (int?)get.Status is 200 or 404, "all answer", Limit);
        Assert.Equal("alone", read.Body);
    }
}
