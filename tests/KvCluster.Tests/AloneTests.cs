namespace KvCluster.Tests;

public class AloneTests
{
    private const string Outage = "256 of 256 partitions have no majority";

    [Fact]
    public async Task A_node_of_three_whose_peers_are_down_starts_and_serves_what_it_can()
    {
        using var cluster = Cluster.Of(3);
        cluster.Launch(cluster[0], "--set", "kv.peers.silent-after=1h");
        await cluster[0].WaitUntilReady();
        using var client = new RawClient(cluster[0].Url);

        var alone = await client.Put("k", "v", "ack=1&from=3");
        var read = await client.Get("k", "ack=1&from=3");
        var quorum = await client.Put("k", "w", "timeout=30000");

        Assert.Equal(201, (int?)alone.Status);
        Assert.Equal("v", read.Body);
        Assert.Equal(504, (int?)quorum.Status);
        Assert.True(quorum.Took < TimeSpan.FromSeconds(30), $"known not to succeed, yet answered {quorum}");
        Assert.Contains(Outage, quorum.Body);
        using var http = new HttpClient();
        using var probe = await http.GetAsync(new Uri(cluster[0].Url, "/health/ready?quorum=true"));
        Assert.Equal(503, (int)probe.StatusCode);
        Assert.Contains(Outage, await probe.Content.ReadAsStringAsync());
        await Eventually.Holds(() => cluster[0].Process.Output.Contains(Outage), "the log tells of the outage");
    }

    [Fact, Needs(Need.Time)]
    public async Task A_killed_owner_makes_a_request_that_needs_it_fail_at_once_and_not_at_the_deadline()
    {
        using var cluster = await Cluster.Start(2, "--set", "kv.peers.silent-after=1h");
        using var client = new RawClient(cluster[0].Url);
        Assert.Equal(201, (int?)(await client.Put("k", "v", "ack=2&from=2")).Status);
        await cluster[1].Kill();

        for (var i = 0; i < 20; i++)
        {
            var answer = await client.Put($"k{i}", "v", "ack=2&from=2&timeout=30000");
            Assert.Equal(504, (int?)answer.Status);
            Assert.True(answer.Took < TimeSpan.FromSeconds(30), answer.ToString());
        }
    }
}
