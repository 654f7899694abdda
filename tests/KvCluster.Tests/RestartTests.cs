namespace KvCluster.Tests;

public class RestartTests
{
    [Fact, Needs(Need.Time)]
    public async Task Two_nodes_stop_and_restart_of_each_in_turn_the_first_request_that_needs_both_works()
    {
        using var cluster = await Cluster.Start(2);
        using var first = new KvClient(cluster[0].Url);
        using var second = new KvClient(cluster[1].Url);

        for (var round = 0; round < 2; round++)
        {
            foreach (var node in cluster.Nodes)
            {
                await node.Stop();
                await cluster.Restart(node);
                var throughFirst = await first.Put($"k{round}", $"one {round}", "ack=2&from=2");
                var throughSecond = await second.Put($"l{round}", $"two {round}", "ack=2&from=2");
                Assert.True(throughFirst.IsSuccess, $"after {node.Name}: {throughFirst}\n{cluster.Output}");
                Assert.True(throughSecond.IsSuccess, $"after {node.Name}: {throughSecond}\n{cluster.Output}");
                Assert.Equal($"one {round}", (await second.Get($"k{round}", "ack=2&from=2")).Body);
            }
        }
    }

    [Fact]
    public async Task A_node_stops_without_waiting_for_a_timeout_and_its_port_refuses_and_binds_again()
    {
        using var cluster = await Cluster.Start(
            1, "--set", "kv.shutdown.drain-timeout=1h", "--set", "kv.shutdown.flush-timeout=1h");
        using var client = new KvClient(cluster[0].Url);
        Assert.Equal(201, (int?)(await client.Put("k", "v")).Status);

        await cluster[0].Stop();
        var refused = await client.Get("k");
        await cluster.Restart(cluster[0]);

        Assert.True(refused.IsRefused, refused.ToString());
        Assert.Equal("v", (await client.Get("k")).Body);
    }
}
