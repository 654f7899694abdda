using System.Text.Json;
using KvMessages;
using KvMessages.Admin;

namespace KvNode.MultiNode;

/// <summary>What three nodes tell of themselves, of each other, and of a key.</summary>
[Collection(nameof(SharedRing))]
public sealed class ReportSpecs(SharedRing ring)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Three_nodes_each_tells_of_all_and_how_far_their_clocks_are_ahead()
    {
        await using var cluster = await TestCluster.Start(TimeSpan.Zero, TimeSpan.Zero, TimeSpan.FromSeconds(30));
        await cluster.Nodes.AreFounded();
        await cluster.Nodes.AreReady();
        foreach (var node in cluster.Nodes)
        {
            var report = await Cluster(node);

            Assert.Equal(node.Address, report.Node);
            Assert.Equal(cluster.Ring.Members.Select(member => member.Address), report.Members.Select(m => m.Address));
            Assert.All(report.Members, member => Assert.Equal("ready", member.Report?.State));
            Assert.Equal(Key.Partitions, report.Ring.Owners.Count);
            Assert.All(report.Members, member => Assert.Equal(report.Ring.Version, member.Report!.RingVersion));
        }

        // A slow answer distorts the estimate.
        await Eventually.Holds(
            async () => (await Cluster(cluster[0])).Members.Single(member => member.Address == cluster[2].Address),
            seen => seen.ClockSkewMs is >= 29_000 and <= 31_000, "the third clock is 30 s ahead", Limit);
    }

    [Fact]
    public async Task Three_nodes_what_the_replicas_of_a_key_hold_is_told_and_not_mended()
    {
        var asked = ring.Cluster[0];
        var replicas = ring.Cluster.ReplicasOf("told", 3);
        Assert.True((await asked.Client.Put("told", "old", "ack=3&from=3")).IsSuccess);
        Assert.True((await asked.Client.Put("told", "newer", "ack=2&from=2")).IsSuccess);

        for (var round = 0; round < 3; round++)
        {
            var report = await Eventually.Holds(
                () => Replicas(asked, "told"), seen => seen.Replicas.All(replica => replica.State == "value"),
                "all three replicas tell what they hold", Limit);

            Assert.Equal(Key.Of("told").Partition, report.Partition);
            Assert.Equal(replicas.Select(node => node.Address), report.Replicas.Select(r => r.Node));
            var stale = Assert.Single(report.Replicas, replica => !replica.IsNewest);
            Assert.Equal((replicas[2].Address, 3), (stale.Node, stale.Size));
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
