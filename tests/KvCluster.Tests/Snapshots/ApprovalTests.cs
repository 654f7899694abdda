using static KvCluster.Tests.Snapshots.WrittenSnapshot;

namespace KvCluster.Tests.Snapshots;

/// <summary>Two founders have approved a snapshot, and then hear from the third.</summary>
public sealed class ApprovalTests
{
    private static readonly RingOptions Three = new() { Nodes = 3, JoinsCluster = false };

    [Fact, Needs(Need.Time)]
    public async Task A_share_that_no_founder_has_loaded_is_a_loss_to_accept_and_the_writes_stay()
    {
        NodeErrors.Expect(2723);
        using var snapshot = new WrittenSnapshot(30);
        using var ring = new Cluster(Three with { Settings = ["kv.replication.default-from=1"] });
        await ring.StartOnly([0, 1], snapshot.Options);
        var owners = await Task.WhenAll(
            snapshot.Entries.Keys.Select(async key => (Key: key, Node: (await ring.ReplicasOf(key))[0])));
        var kept = owners.First(owner => owner.Node != ring[2]).Key;
        var lost = owners.First(owner => owner.Node == ring[2]).Key;
        await ring[0].Serves(http => http.Put(kept, "new"));

        ring.Launch(ring[2]);
        await Task.WhenAll(ring.Nodes.Select(node => node.Says("DATA LOSS")));

        Assert.Equal("new", (await ring[1].Serves(http => http.Get(kept))).Body);
        using var client = new RawClient(ring[0].Url);
        Assert.True((await client.Get(lost, "timeout=1000")).IsUnserved);
        await ring[0].Pbm("accept-loss", "--force");
        Assert.Equal(404, (int?)(await ring[0].Serves(http => http.Get(lost))).Status);
    }

    [Fact, Needs(Need.Time)]
    public async Task The_vote_of_an_emptied_member_brings_no_snapshot_into_its_former_ring()
    {
        NodeErrors.Expect(2231, 2714);
        using var ring = new Cluster(Three);
        await ring.StartOnly([0, 1], []);
        await ring[0].Serves(http => http.Put(KeyOf(0), "own"));
        await Task.WhenAll(ring[0].LoseDisk(), ring[1].Kill());
        using var snapshot = new WrittenSnapshot(30);
        await ring.StartOnly([0, 2], snapshot.Options);
        await ring[0].Serves(http => http.Put(KeyOf(0), "stray"));

        ring.Launch(ring[1]);
        await Task.WhenAll(ring[0].Says("this node serves nothing"), ring[2].Says("this node serves nothing"));
        using var client = new RawClient(ring[1].Url);
        var report = await Eventually.Holds(
            () => client.Call(HttpMethod.Get, "/v0/cluster"),
            answer => answer.IsSuccess && answer.Body.Contains("have not finished their restore"),
            "the member that has returned reports the other two", Eventually.Patience);
        Assert.Equal("unavailable", (string?)JsonNode.Parse(report.Body)!["health"]!["status"]);

        await Task.WhenAll(ring[0].LoseDisk(), ring[2].LoseDisk());
        ring.Launch(ring[0]);
        ring.Launch(ring[2]);
        await ring[1].Pbm("accept-loss", "--force");
        await ring[1].Lists(new() { [KeyOf(0)] = "own" });
    }
}
