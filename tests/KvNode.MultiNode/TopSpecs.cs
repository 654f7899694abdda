namespace KvNode.MultiNode;

public sealed class TopSpecs
{
    [Fact]
    public async Task Two_operators_see_the_load_on_another_node_and_a_stopped_node_is_named()
    {
        using var pbm = new Pbm();
        await using var cluster = TestCluster.Empty();
        var (asked, loaded, stopped) = (cluster.Add(), cluster.Add(), cluster.Add());
        await Task.WhenAll(cluster.Start(asked, pbm.Settings), cluster.Start(loaded), cluster.Start(stopped));
        await cluster.Nodes.AreFounded();
        await cluster.Nodes.AreReady();
        await pbm.Run("top --seconds 61", 2, "from 1 to 60");
        await pbm.Run("top --limit none", 2, "from 1 to 100");
        await stopped.Stop();

        var seen = Task.WhenAll(
            pbm.Says("top --seconds 1", "hot-key"), pbm.Says("top --seconds 1 -o json", "hot-key"),
            pbm.Says("top --seconds 1", $"Missing: {stopped.Address}"));
        while (!seen.IsCompleted)
            await loaded.Client.Get("hot-key");

        await seen;
    }
}
