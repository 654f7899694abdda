using System.Text.RegularExpressions;

namespace KvCluster.Tests.Snapshots;

[Collection(nameof(SharedRing))]
public sealed class HungNodeTests(SharedRing ring)
{
    [Fact, Needs(Need.ShellTools)]
    public async Task A_restore_does_not_succeed_while_a_paused_node_holds_its_puts()
    {
        using var shell = new Shell(ring.Cluster[0].Url);
        // The command chooses the victim: a node that hangs earlier, or is slow to answer, gets no put.
        Node? victim = null;
        using var wire = new Tripwire([ring.Cluster[0], ring.Cluster[2]])
        {
            BeforeFirstBatch = node => (victim = node).Pause(),
        };
        var restore = $"akka-kv snapshot restore place --overwrite --url {wire.Urls}";
        await shell.Run(
            """
            seq 6000 | sed 's|.*|{"key":"hung/&","value":"saved"}|' | akka-kv import --timeout 1m
            akka-kv snapshot save place --prefix hung/ --timeout 1m
            """);

        try
        {
            var said = await shell.Run($"{restore} --state state; echo $?");
            Assert.True(Regex.IsMatch(said, @"a node may hang.*\n.*--resume.*\n7$"), said);
        }
        finally
        {
            victim?.Resume();
            await ring.WaitUntilServing();
        }

        Assert.Matches(
            @"(?s)\nWaiting 7\.5 s.*\nRestored .*\n0$",
            await shell.Run($"{restore} --state state --resume; echo $?"));
    }
}
