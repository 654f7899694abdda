using KvCluster.Tests.Bulk;
using KvTesting.Platform;

namespace KvCluster.Tests.Snapshots;

[Collection(nameof(SharedRing))]
public sealed class SurroundingsTests(SharedRing ring) : IDisposable
{
    private readonly Shell _shell = new(ring.Cluster[0].Url);

    public void Dispose() => _shell.Dispose();

    [Fact, Needs(Need.Linux)]
    public void A_node_does_not_load_the_AWS_SDK()
    {
        var mapped = LinuxProcess.Of(ring.Cluster[0].Process.Id).Maps;

        Assert.Contains("Akka.dll", mapped);
        Assert.DoesNotContain("AWSSDK", mapped);
    }

    [Fact, Needs(Need.Bubblewrap)]
    public async Task A_deleted_key_returns_with_its_expiry_where_only_the_saves_target_is_writable()
    {
        using var entries = new Entries(ring.Cluster[0].Url);
        await entries.Put("confined/k", [0xFF, 0], ttl: 3_600_000);
        var before = Assert.Single(await entries.Under("confined/"));

        var said = await _shell.Run(
            """
            confined() { bwrap --ro-bind / / --dev /dev "$@" --timeout 1m; }
            mkdir place
            confined --bind place "$PWD/place" akka-kv snapshot save place --prefix confined/
            akka-kv delete confined/k
            confined akka-kv snapshot restore place
            """);

        Assert.EndsWith("Restored 1 entry.", said);
        var after = Assert.Single(await entries.Under("confined/"));
        Assert.Equal(before.Value, after.Value);
        Assert.InRange(after.ExpiresAt!.Value - before.ExpiresAt!.Value, -1000, 60_000);
    }

    [Fact, Needs(Need.Bubblewrap, Need.Jq)]
    public async Task SIGTERM_ends_a_follower_that_is_process_1_of_its_container()
    {
        // The shell stays, since bwrap dies with the thread that has started it, and ours belongs to the pool.
        using var follower = _shell.Start(
            """
            bwrap --unshare-pid --as-pid-1 --die-with-parent --dev-bind / / --proc /proc --info-fd 3 \
                akka-kv snapshot follow place --prefix first/ 3> sandbox.json
            exit $?
            """);
        await Shell.Says(follower, "Reached the point");

        await _shell.Run("""kill $(jq '."child-pid"' sandbox.json)""");
        await follower.WaitForExit(Shell.Limit);

        Assert.Equal(143, follower.ExitCode);
        Assert.Contains("Terminated.", follower.Output);
    }

    [Theory, Needs(Need.ShellTools)]
    [InlineData(false, @"Resuming after .*earlier\.")]
    [InlineData(true, @"both sides of the interruption\. Starting over\..*Restored 5,200 entries[^\n]*")]
    public async Task A_cancelled_restore_is_resumed_and_a_second_one_is_refused(
        bool hasTransactions, string resumed)
    {
        using var own = await Cluster.Start(1);
        using var shell = new Shell(own[0].Url);
        if (hasTransactions)
        {
            await shell.Run(
                """
                echo '{"operations":[{"op":"put","key":"t","text":"1"},{"op":"put","key":"u","text":"1"}]}' |
                  akka-kv transaction --timeout 1m
                """);
        }

        await shell.Run(
            """
            seq 5200 | sed 's|.*|{"key":"cancelled/&","value":"&"}|' | akka-kv import --timeout 1m
            akka-kv snapshot save place --prefix cancelled/ --timeout 1m
            akka-kv delete cancelled/999
            """);
        // After the two listings and more batches than run at once, so the first one is recorded.
        using var wire = new Tripwire([own[0]], bytes: 400_000);
        using var restore = shell.Start(
            $"exec akka-kv snapshot restore place --overwrite --url {wire.Urls} --timeout 3m");
        await wire.Tripped.WaitAsync(Shell.Limit);
        restore.Send(Signal.Terminate);
        await restore.WaitForExit(Shell.Limit);

        Assert.Contains("repeat the command with --resume", restore.Output);
        Assert.Matches($@"(?s){resumed}\n999.*already has.*\n1 akka-kv place$", await shell.Run(
            """
            akka-kv snapshot restore place --overwrite --resume --timeout 21s
            akka-kv get cancelled/999
            akka-kv snapshot restore place --resume; echo $? *
            """));
    }

    [Fact, Needs(Need.ShellTools)]
    public async Task Pruning_keeps_everything_while_the_newest_snapshot_is_damaged()
    {
        var said = await _shell.Run(
            """
            save() { akka-kv snapshot save place --prefix rotten/ --timeout 1m 2> /dev/null; }
            akka-kv put rotten/k value
            save > /dev/null
            printf X | dd of=place/$(save)/00001.jsonl.gz conv=notrunc status=none
            akka-kv snapshot prune place --keep 1 || echo "exit $?, left: $(ls place | wc -l)"
            """);

        Assert.Matches(@"Nothing was pruned, because the newest snapshot, \S+, is damaged.*\nexit 1, left: 2$", said);
    }

    [Fact, Needs(Need.ShellTools)]
    public async Task The_snapshots_of_an_emptied_ring_go_only_when_the_operator_removes_them()
    {
        var said = await _shell.Run(
            """
            save() { akka-kv snapshot save place --prefix emptied/ --timeout 1m "$@"; }
            count() { echo "left: $(ls place | wc -l)"; }
            akka-kv put emptied/k value
            save > /dev/null 2>&1
            akka-kv delete emptied/k
            id=$(save --keep 1); count
            akka-kv snapshot prune place --keep 1 --accept-drop --dry-run; count
            akka-kv snapshot prune place --keep 1 --accept-drop; count
            akka-kv snapshot delete place --id $id --dry-run; count
            akka-kv snapshot delete place --id $id; count
            """);

        Assert.Matches(
            @"
Keeping .*
.*dropped sharply.*
left: 2
Would prune .*
left: 2
Pruned .*
left: 1
"
            + @"Would delete .*
left: 1
Deleted .*
left: 0$",
            said);
    }
}
