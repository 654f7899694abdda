namespace KvCluster.Tests;

public class RestartTests
{
    [Fact]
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
    public async Task Three_nodes_rolling_restart_under_load_fails_no_request_through_another_node()
    {
        var limit = TimeSpan.FromSeconds(30);
        using var cluster = await Cluster.Start(3);
        var history = new History();
        await using var load = new LoadDriver(cluster.Nodes.Select(node => node.Url), history);
        var absences = new List<Absence>();

        for (var node = 0; node < cluster.Nodes.Count; node++)
        {
            await load.WaitForProgress(100, limit);
            var stopped = Clock.Now;
            await cluster[node].Stop();
            await load.WaitForProgress(100, limit);
            await load.LightenDuring(cluster.Restart(cluster[node]));
            absences.Add(new Absence(node, stopped, Clock.Now));
        }

        await load.WaitForProgress(100, limit);
        await load.Stop();
        await load.ReadAll();
        Assert.Empty(HistoryChecker.Objections(history.Operations));
        Assert.DoesNotContain(history.Operations, operation =>
            !operation.IsAcknowledged && !absences.Exists(absence => absence.Explains(operation)));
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

    [Fact]
    public async Task A_deleted_data_folder_is_made_anew_and_the_peers_answer_for_it()
    {
        using var cluster = await Cluster.Start(3);
        using var client = new KvClient(cluster[0].Url);
        Assert.Equal(201, (int?)(await client.Put("k", "v", "ack=3&from=3")).Status);

        await cluster[2].Stop();
        Directory.Delete(cluster[2].DataFolder, recursive: true);
        await cluster.Restart(cluster[2]);

        using var emptied = new KvClient(cluster[2].Url);
        Assert.Equal("v", (await emptied.Get("k")).Body);
    }
}
