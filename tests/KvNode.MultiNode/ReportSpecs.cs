using System.Text.Json;
using KvMessages;
using KvMessages.Admin;
using KvNode.MultiNode.Support;

namespace KvNode.MultiNode;

/// <summary>What three nodes tell of themselves, of each other, and of a key.</summary>
public sealed class ReportSpecs : IAsyncLifetime
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private TestCluster _cluster = null!;

    public async Task InitializeAsync() =>
        _cluster = await TestCluster.Start(TimeSpan.Zero, TimeSpan.Zero, TimeSpan.FromSeconds(30));

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task Three_nodes_each_tells_of_all_and_how_far_their_clocks_are_ahead()
    {
        foreach (var node in _cluster.Nodes)
        {
            var report = await Cluster(node);

            Assert.Equal(node.Address, report.Node);
            Assert.Equal(_cluster.Ring.Members.Select(member => member.Address), report.Members.Select(m => m.Address));
            Assert.All(report.Members, member => Assert.Equal("ready", member.Report?.State));
            Assert.Equal(Key.Partitions, report.Ring.Owners.Count);
            Assert.All(report.Members, member => Assert.Equal(report.Ring.Version, member.Report!.RingVersion));
        }

        // A slow answer distorts the estimate.
        await Eventually.Holds(
            async () => (await Cluster(_cluster[0])).Members.Single(member => member.Address == _cluster[2].Address),
            seen => seen.ClockSkewMs is >= 29_000 and <= 31_000, "the third clock is 30 s ahead", Limit);
    }

    [Fact]
    public async Task Three_nodes_one_that_is_stopped_is_unreachable_with_the_reason_and_the_others_are_shown()
    {
        var stopped = _cluster[1].Address;
        await _cluster[1].Stop();

        var report = await Eventually.Holds(
            () => Cluster(_cluster[0]), seen => seen.Members.Any(member => !member.IsReachable),
            "the stopped node is shown as unreachable", Limit);

        var gone = Assert.Single(report.Members, member => !member.IsReachable);
        Assert.Equal((stopped, null, null), (gone.Address, gone.ClockSkewMs, gone.Report));
        Assert.NotEmpty(gone.Reason!);
        Assert.Equal(2, report.Members.Count(member => member.Report is not null));
        var peer = report.Members.Single(member => member.Address == _cluster[0].Address).Report!.Peers
            .Single(peer => peer.Address == stopped);
        Assert.Equal("down", peer.State);
    }

    [Fact]
    public async Task Three_nodes_what_the_replicas_of_a_key_hold_is_told_and_not_mended()
    {
        var stopped = _cluster[1];
        Assert.True((await _cluster[0].Client.Put("k", "old", "ack=3&from=3")).IsSuccess);
        await stopped.Stop();
        Assert.True((await _cluster[0].Client.Put("k", "newer", "ack=2&from=3")).IsSuccess);
        await _cluster.Start(stopped);

        for (var round = 0; round < 3; round++)
        {
            var report = await Eventually.Holds(
                () => Replicas(_cluster[0], "k"), seen => seen.Replicas.All(replica => replica.State == "value"),
                "all three replicas tell what they hold", Limit);

            Assert.Equal(Key.Of("k").Partition, report.Partition);
            Assert.Equal(_cluster.ReplicasOf("k", 3).Select(node => node.Address), report.Replicas.Select(r => r.Node));
            var stale = Assert.Single(report.Replicas, replica => !replica.IsNewest);
            Assert.Equal((stopped.Address, 3), (stale.Node, stale.Size));
            Assert.Equal(2, report.Replicas.Where(replica => replica.IsNewest).Select(r => r.Version).Count());
        }
    }

    private static async Task<ClusterReport> Cluster(TestNode node) =>
        JsonSerializer.Deserialize(await Get(node, "/v0/cluster"), AdminJson.Default.ClusterReport)!;

    private static async Task<KeyReport> Replicas(TestNode node, string key) =>
        JsonSerializer.Deserialize(await Get(node, $"/v0/replicas?id={key}"), AdminJson.Default.KeyReport)!;

    private static async Task<string> Get(TestNode node, string target)
    {
        using var http = new HttpClient();
        return await http.GetStringAsync($"http://127.0.0.1:{node.Host.HttpPort}{target}");
    }
}
