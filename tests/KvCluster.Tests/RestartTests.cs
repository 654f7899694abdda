namespace KvCluster.Tests;

public class RestartTests
{
    [Fact]
    public async Task A_node_stops_without_waiting_for_a_timeout_and_its_port_refuses_and_binds_again()
    {
        using var cluster = await Cluster.Start(
            1, "--set", "kv.shutdown.drain-timeout=1h", "--set", "kv.shutdown.flush-timeout=1h");
        using var client = new RawClient(cluster[0].Url);
        Assert.Equal(201, (int?)(await client.Put("k", "v")).Status);

        await cluster[0].Stop();
        var refused = await client.Get("k");
        await cluster.Restart(cluster[0]);

        Assert.True(refused.IsRefused, refused.ToString());
        Assert.Equal("v", (await client.Get("k")).Body);
    }
}
