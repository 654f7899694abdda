using KvTesting.Platform;

namespace KvCluster.Tests.Data;

[Collection(nameof(SharedRing))]
[OnlyOn(Systems.Unix)]
public sealed class WatchCommandTests(SharedRing ring) : IDisposable
{
    private readonly Shell _shell = new(ring.Cluster[0].Url);

    public void Dispose() => _shell.Dispose();

    [Fact]
    public async Task A_prefix_is_printed_event_by_event_until_an_interrupt()
    {
        Assert.Equal("", await _shell.Run("akka-kv put seen/a 1"));
        using var watch = _shell.Start("exec akka-kv watch --prefix seen/");
        await Shell.Says(watch, "synced\n");
        Assert.Equal("", await _shell.Run(@"akka-kv put seen/b $'2\n3'"));
        await Shell.Says(watch, "seen/b");
        Assert.Equal("", await _shell.Run("akka-kv delete seen/a"));
        await Shell.Says(watch, "delete");

        watch.Send(Signal.Interrupt);
        await watch.WaitForExit(Shell.Limit);

        Assert.Equal("put\tseen/a\t1\nsynced\nput\tseen/b\t2\\n3\ndelete\tseen/a\n", watch.Output);
        Assert.Equal(0, watch.ExitCode);
    }

    [Fact, Needs(Need.ShellTools)]
    public async Task A_key_is_printed_as_it_is_and_then_as_it_becomes()
    {
        using var watch = _shell.Start("akka-kv watch one/k --json | sed -u 2q");
        await Shell.Says(watch, "delete");
        Assert.Equal("", await _shell.Run("akka-kv put one/k v"));
        await watch.WaitForExit(Shell.Limit);

        Assert.Matches(
            """^{"event":"delete","key":"one/k"}\n{"event":"put","key":"one/k","value":"v","version":"\w{16}"}\n$""",
            watch.Output);
    }

    [Fact]
    public async Task A_watch_follows_a_new_ring()
    {
        using var replaced = await Cluster.Start(1);
        using var shell = new Shell(replaced[0].Url);
        using var watch = shell.Start("exec akka-kv watch --prefix ''");
        Assert.Equal("", await shell.Run("akka-kv put before 1"));
        await Shell.Says(watch, "before");

        await replaced[0].Kill();
        Directory.Delete(replaced[0].DataFolder, recursive: true);
        await replaced.Restart(replaced[0]);
        Assert.Equal("", await shell.Run("akka-kv put after 2"));

        await Shell.Says(watch, "put\tafter");
    }

    [Fact]
    public async Task A_closed_pipe_ends_a_watch_that_has_nothing_more_to_print() => Assert.Equal(
        "synced\n0", await _shell.Run("akka-kv watch --prefix quiet/ | head -1; echo ${PIPESTATUS[0]}"));

    [Fact, Needs(Need.ShellTools)]
    public async Task An_interrupt_ends_a_watch_whose_reader_does_not_read()
    {
        Assert.Equal("", await _shell.Run("yes 2>/dev/null | head -c 500000 | akka-kv put stuck/k"));
        using var watch = _shell.Start(
            "mkfifo pipe; exec 3<> pipe; head -c 3 <&3 | xargs echo & exec akka-kv watch stuck/k > pipe");
        await Shell.Says(watch, "put");

        watch.Send(Signal.Interrupt);
        await watch.WaitForExit(Shell.Limit);

        Assert.Equal(0, watch.ExitCode);
    }

    [Fact]
    public async Task A_stream_that_starts_over_prints_only_the_difference()
    {
        await using var server = new ScriptedServer(
            Stream(("a", 1), ("b", 1), ("c", 1)), Stream(("a", 1), ("c", 2)),
            ScriptedServer.Answer(403, "application/problem+json", """{"type":"urn:akka-kv:problem:forbidden"}"""));

        Assert.Equal(
            "put\ta\t1\nput\tb\t1\nput\tc\t1\nsynced\nput\tc\t2\ndelete\tb\n4",
            await _shell.Run($"akka-kv watch --prefix '' --url {server.Url} 2>/dev/null; echo $?"));

        static string Stream(params (string Key, int Number)[] entries) => ScriptedServer.Answer(
            200, "text/event-stream",
            Event("reset", "{}") + string.Concat(entries.Select(Put)) + Event("synced", "{}"));

        static string Put((string Key, int Number) entry)
        {
            var value = Convert.ToBase64String([(byte)('0' + entry.Number)]);
            return Event("put", $$"""{"key":"{{entry.Key}}","version":"{{entry.Number:x16}}","value":"{{value}}"}""");
        }
    }

    [Fact]
    public async Task Json_tells_of_an_expiry_and_of_the_synced_time()
    {
        var events = Event("put", """{"key":"a","version":"0000000000000001","value":""}""")
            + Event("synced", """{"at":1800000000123}""") + Event("delete", """{"key":"a","expired":true}""");
        await using var server = new ScriptedServer(ScriptedServer.Answer(200, "text/event-stream", events));

        Assert.EndsWith(
            """
            {"event":"synced","at":"2027-01-15T08:00:00.123Z"}
            {"event":"delete","key":"a","expired":true}
            """,
            await _shell.Run($"akka-kv watch --prefix '' --json --url {server.Url} 2>/dev/null | head -3"));
    }

    private static string Event(string type, string data) => $"event: {type}\ndata: {data}\n\n";
}
