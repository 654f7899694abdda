namespace Akka.Kv.Client.Tests.Scripted;

public sealed class WatchResumeTests
{
    private const string Reset = "event: reset\nid:\ndata: {}\n\n";
    private const string Delete = "event: delete\ndata: {\"key\":\"a\"}\n\n";

    [Fact]
    public async Task A_stream_resumes_from_its_last_id_unless_a_reset_has_revoked_it()
    {
        using var node = new ScriptedNode(
            Reply.Events(Reset + Synced("one") + Synced("two") + "event: synced\nid: cut\ndata: {}") with
            {
                Closes = true,
            },
            Reply.Events(Delete + End(503, "unavailable")),
            Reply.Events(Reset + "event: later-release\ndata: x\n\n") with { Closes = true },
            Reply.Events(Reset + Synced("three")));
        using var kv = Clients.Of(node);

        var changes = await kv.WatchPrefixAsync("").Take(6).Select(change => change.GetType().Name).ToListAsync();

        Assert.Equal(["Reset", "Synced", "Delete", "Reset", "Reset", "Synced"], changes);
        Assert.Equal(
            [null, "two", "two", null], node.Requests.Select(each => each.Headers.GetValueOrDefault("Last-Event-ID")));
    }

    [Fact]
    public async Task An_expiry_and_the_synced_time_are_told_and_change_no_comparison()
    {
        using var node = new ScriptedNode(Reply.Events(
            Synced("one") + "event: delete\ndata: {\"key\":\"a\",\"expired\":true}\n\n" + Delete
            + "event: synced\ndata: {\"at\":1800000000123}\n\n"));
        using var kv = Clients.Of(node);

        var changes = await kv.WatchPrefixAsync("").Take(4).ToListAsync();

        Assert.Equal([true, false], changes.OfType<KvChange.Delete>().Select(delete => delete.IsExpired));
        Assert.Equal(
            [null, DateTimeOffset.FromUnixTimeMilliseconds(1_800_000_000_123)],
            changes.OfType<KvChange.Synced>().Select(synced => synced.At));
        Assert.Equal([new KvChange.Synced(), new KvChange.Delete("a")], changes.Distinct());
        Assert.Equal(["Synced { }", "Delete { Key = a }"], changes.Select(change => $"{change}").Distinct());
        Assert.NotEqual(new KvChange.Delete("b"), changes[1]);
    }

    [Fact]
    public async Task A_stream_that_loses_its_role_ends_with_the_refusal()
    {
        using var node = new ScriptedNode(Reply.Events(Reset + Synced("one") + End(403, "forbidden")));
        using var kv = Clients.Of(node);

        var error = await Assert.ThrowsAsync<KvRefusedException>(() => kv.WatchPrefixAsync("").CountAsync().AsTask());

        Assert.Equal("forbidden", error.ProblemType);
    }

    [Fact]
    public async Task Only_the_first_state_has_a_deadline()
    {
        var outage = Reply.Problem(503, "unavailable", headers: "Retry-After: 61\r\n");
        using var node = new ScriptedNode(outage, Reply.Value("a", 1), outage, Reply.Value("b", 2));
        var time = new FakeTimeProvider();
        var options = Clients.OptionsFor(node);
        options.TimeProvider = time;
        using var kv = new KvClient(options);
        await Assert.ThrowsAsync<KvUnavailableException>(() => kv.WatchAsync("k").FirstAsync().AsTask());

        await using var entries = kv.WatchAsync("k").GetAsyncEnumerator();
        await entries.Next();
        var next = entries.Next();
        await AdvanceUntil(time, () => next.IsCompleted);

        Assert.Equal("b", (await next)!.AsText());
        Assert.Contains("seen=0000000000000001", node.Requests[3].Line);
    }

    [Fact]
    public async Task A_watch_that_is_read_with_short_timeouts_still_leaves_a_silent_stream()
    {
        using var node = new ScriptedNode(Reply.Events(Synced("1")), Reply.Events(Reset));
        var time = new FakeTimeProvider();
        var options = Clients.OptionsFor(node);
        options.TimeProvider = time;
        using var kv = new KvClient(options);
        await using var changes = kv.WatchPrefixAsync("").GetAsyncEnumerator();
        await changes.Next();

        var next = changes.Next();
        await AdvanceUntil(time, () => next.WaitAsync(TimeSpan.FromSeconds(1), time).IsCompletedSuccessfully);

        Assert.IsType<KvChange.Reset>(await next);
    }

    [Fact]
    public async Task Disposing_of_the_client_ends_its_watches()
    {
        using var node = new ScriptedNode(Reply.Events(Reset));
        using var kv = Clients.Of(node);
        await using var changes = kv.WatchPrefixAsync("").GetAsyncEnumerator();
        await changes.Next();
        var next = changes.Next();

        kv.Dispose();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => next);
    }

    private static Task AdvanceUntil(FakeTimeProvider time, Func<bool> condition) => Eventually.Holds(
        () =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return condition();
        },
        "the next change");

    private static string Synced(string id) => $"event: synced\nid: {id}\ndata: {{}}\n\n";

    private static string End(int status, string type) => $"event: end\ndata: {Reply.ProblemJson(status, type)}\n\n";
}
