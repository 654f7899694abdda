namespace KvCluster.Tests.Snapshots;

[Collection(nameof(SharedRing))]
public sealed class HungNodeTests(SharedRing ring)
{
    [Fact, Needs(Need.ShellTools)]
    public async Task A_restore_does_not_succeed_while_a_paused_node_holds_its_puts()
    {
        using var shell = new Shell(ring.Cluster[0].Url);
        var victim = ring.Cluster[2];
        // A node that hangs earlier is avoided, and gets no put.
        using var wire = new Tripwire([victim]) { BeforeFirstBatch = victim.Pause };
        var restore = $"akka-kv snapshot restore place --overwrite --url {ring.Cluster[0].Url},{wire.Urls}";
        await shell.Run(
            """
            seq 6000 | sed 's|.*|{"key":"hung/&","value":"saved"}|' | akka-kv import --timeout 1m
            akka-kv snapshot save place --prefix hung/ --timeout 1m
            """);

        try
        {
            Assert.Matches(
                @"a node may hang.*\n.*--resume.*\n7$", await shell.Run($"{restore} --state state; echo $?"));
        }
        finally
        {
            victim.Resume();
            await ring.WaitUntilServing();
        }

        Assert.Matches(
            @"(?s)\nWaiting 7\.5 s.*\nRestored .*\n0$",
            await shell.Run($"{restore} --state state --resume; echo $?"));
    }
}
