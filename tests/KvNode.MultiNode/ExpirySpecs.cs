namespace KvNode.MultiNode;

/// <summary>A value lives for its time to live, though a wall clock is wrong.</summary>
public sealed class ExpirySpecs
{
    private static readonly TimeSpan Right = TimeSpan.Zero;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Nodes_whose_clocks_are_behind_and_ahead_set_and_judge_expiry_by_the_time_of_the_ring()
    {
        NodeErrors.Expect(2121);
        await using var cluster = await TestCluster.Start(-TimeSpan.FromSeconds(50), Right, TimeSpan.FromHours(1));
        foreach (var clock in cluster.Nodes.Select(node => node.Host.Replication.Clock))
        {
            await Eventually.Holds(
                () => Task.FromResult(clock.Comparison.AtLeast), time => time.Earliest > long.MinValue
                    && time.Latest - time.Last > 49_000, "it has read both clocks", Limit);
        }

        var before = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

        await Eventually.Holds(
            () => cluster[0].Client.Put("k", "v", "ack=3&from=3&ttl=40s"), put => put.IsSuccess, "it is put", Limit);

        var after = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        // The lower bound allows for the round trip in which the clocks are read.
        Assert.InRange((await cluster.Held("k"))[0]!.ExpiresAt!.Value, before + 38_000, after + 40_001);
        foreach (var node in cluster.Nodes)
            Assert.Equal("v", (await node.Client.Get("k")).Body);
        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{cluster[2].Host.HttpPort}") };
        foreach (var scope in new[] { "&cluster=0", "&cluster=1" })
            Assert.Equal("k\nv", await http.GetStringAsync(new Uri($"/v0/entities?start=k{scope}", UriKind.Relative)));
        var report = await http.GetStringAsync(new Uri("/v0/replicas?id=k", UriKind.Relative));
        Assert.DoesNotContain("expired", report);
    }
}
