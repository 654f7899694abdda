namespace KvCluster.Tests.Defaults;

[Collection(nameof(DefaultRing))]
public sealed class KillTests(DefaultRing ring)
{
    [Fact]
    public async Task A_killed_node_fails_no_request_through_another_and_loses_no_acknowledged_write()
    {
        var history = new History();
        await using var load = DefaultRing.LoadThrough(ring.Cluster.Nodes, history, "kill/");
        await load.WaitForProgress(200, Eventually.Patience);

        var killed = Clock.Now;
        await ring.Cluster[1].Kill();
        await load.WaitForProgress(200, Eventually.Patience);
        await ring.Cluster.Restart(ring.Cluster[1]);
        var absence = new Absence(1, killed, Clock.Now);
        await load.WaitForProgress(200, Eventually.Patience);
        await load.Stop();
        await load.ReadAll();

        ring.AssertServed(history.Operations, absence);
    }
}
