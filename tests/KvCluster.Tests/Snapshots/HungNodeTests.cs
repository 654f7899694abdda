using KvCluster.Tests.Conditions;
using KvCluster.Tests.Data;

namespace KvCluster.Tests.Snapshots;

[Collection(nameof(SharedRing))]
public sealed class HungNodeTests(SharedRing ring)
{
    [Fact, Needs(Need.ShellTools)]
    public async Task A_restore_does_not_succeed_while_a_paused_node_holds_its_puts()
    {
        using var shell = new Shell(ring.Cluster[0].Url);
        var victim = ring.Cluster[2];
        var restore = $"akka-kv snapshot restore place --overwrite --url {ring.Cluster[0].Url},{victim.Url}";
        await shell.Run(
            """
            seq 6000 | sed 's|.*|{"key":"hung/&","value":"saved"}|' | akka-kv import --timeout 1m
            akka-kv snapshot save place --prefix hung/ --timeout 1m
            """);

        try
        {
            // The state appears just before the first put. A node that hangs earlier is avoided, and gets none.
            Assert.Matches(@"a node may hang.*\n.*--resume.*\n7$", await shell.Run(
                $"""
                {restore} --state state &
                until [ -e state ]; do kill -0 $! || exit; sleep 0.01; done
                kill -STOP {victim.Process.Id}; wait $!; echo $?
                """));
        }
        finally
        {
            victim.Resume();
            await ring.WaitUntilServing();
        }

        Assert.Matches(
            @"(?s)\nWaiting 5 s.*\nRestored .*\n0$", await shell.Run($"{restore} --state state --resume; echo $?"));
    }
}
