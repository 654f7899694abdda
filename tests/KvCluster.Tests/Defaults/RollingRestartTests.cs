namespace KvCluster.Tests.Defaults;

[Collection(nameof(DefaultRing))]
public sealed class RollingRestartTests(DefaultRing ring)
{
    [Fact]
    public async Task A_rolling_restart_under_load_fails_no_request_through_another_node()
    {
        var history = new History();
        var absences = new List<Absence>();
        await using var load = DefaultRing.LoadThrough(ring.Cluster.Nodes, history, "rolling/");

        foreach (var (index, node) in ring.Cluster.Nodes.Index())
        {
            await load.WaitForProgress(100, Eventually.Patience);
            var stopped = Clock.Now;
            await load.HurryDuring(node.Stop());
            await load.WaitForProgress(100, Eventually.Patience);
            await ring.Cluster.Restart(node);
            absences.Add(new Absence(index, stopped, Clock.Now));
        }

        await load.WaitForProgress(100, Eventually.Patience);
        await load.Stop();
        await load.ReadAll();
        ring.AssertServed(history.Operations, [.. absences]);
    }
}
