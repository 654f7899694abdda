using System.Net;

namespace Akka.Kv.Client.Tests.Scripted;

public sealed class FailoverTests
{
    [Fact]
    public async Task A_failed_node_gets_no_request_until_it_is_ready_again()
    {
        using var failed = new ScriptedNode(Reply.Unknown, Reply.Value("v", 1));
        using var healthy = new ScriptedNode(Reply.Value("v", 1));
        using var kv = Clients.Of(failed, healthy);

        for (var i = 0; i < 20; i++)
            Assert.Equal("v", await kv.GetTextAsync("k"));
        Assert.Single(failed.Requests);

        failed.Readiness = Reply.Of(200);
        await Eventually.Holds(() => kv.GetAsync("k"), _ => failed.Requests.Count > 1, "its return", Clients.Patience);
    }

    [Fact]
    public async Task A_Retry_After_beyond_the_deadline_ends_the_call_at_once()
    {
        using var node = new ScriptedNode(Reply.Problem(503, "unavailable", "not-applied", "Retry-After: 3600\r\n"));
        using var kv = Clients.Of(node);

        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => kv.PutAsync("k", "v"));

        Assert.Equal(
            $"No node served the request in 1 attempt. {node.Url} answered 503 unavailable: it is so.", error.Message);
        Assert.Equal((HttpStatusCode.ServiceUnavailable, "unavailable"), (error.StatusCode, error.ProblemType));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_missing_majority_is_reported_rather_than_a_URL_without_a_node(bool isLiveFirst)
    {
        const string Never = "Retry-After: 3600\r\n";
        using var live = new ScriptedNode(Reply.Problem(504, "not-enough-replicas", "not-applied", Never));
        using var proxy = new ScriptedNode(Reply.Of(429, "<html>", Never));
        using var kv = isLiveFirst ? Clients.Of(live, proxy) : Clients.Of(proxy, live);

        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => kv.GetAsync("k"));

        Assert.Equal("not-enough-replicas", error.ProblemType);
    }

    [Theory]
    [InlineData(false, typeof(KvUnavailableException))]
    [InlineData(true, typeof(KvOutcomeUnknownException))]
    public async Task A_silent_node_holds_a_call_until_its_deadline(bool writes, Type expected)
    {
        using var node = new ScriptedNode(Reply.Silence);
        var time = new FakeTimeProvider();
        var options = Clients.OptionsFor(node);
        options.TimeProvider = time;
        using var kv = new KvClient(options);
        Task call = writes ? kv.PutAsync("k", "v") : kv.GetAsync("k");
        await Eventually.Holds(() => node.Requests.Count == 1, "the request");

        time.Advance(options.Timeout);

        var error = await Assert.ThrowsAsync(expected, () => call.WaitAsync(Clients.Patience));
        Assert.Contains("did not answer within 30 s", error.Message);
    }

    [Fact]
    public async Task Cancellation_ends_a_call_that_waits_for_a_node_which_is_then_probed()
    {
        using var node = new ScriptedNode(Reply.Silence);
        using var kv = Clients.Of(node);
        using var cancellation = new CancellationTokenSource();
        var call = kv.GetAsync("k", cancellation.Token);
        await Eventually.Holds(() => node.Requests.Count == 1, "the request");

        await cancellation.CancelAsync();

        var error = await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
        Assert.Equal(cancellation.Token, error.CancellationToken);
        await Eventually.Holds(() => node.Connections == 2, "a probe");
    }

    [Fact]
    public async Task A_read_that_fails_fast_does_not_wait_for_its_key_s_quorum()
    {
        using var node = new ScriptedNode(Reply.Problem(504, "not-enough-replicas"));
        using var kv = Clients.Of(node);

        await Assert.ThrowsAsync<KvUnavailableException>(() => kv.GetOrFailFastAsync("k"));

        Assert.Equal(3, node.Requests.Count);
    }

    [Theory]
    [InlineData(404)]
    [InlineData(403)]
    [InlineData(307)]
    public async Task Writes_and_watches_outlast_another_server_s_answer(int status)
    {
        var foreign = Reply.Of(status, "<html>", "Location: /elsewhere\r\n");
        using var node = new ScriptedNode(foreign, Reply.Created(1), Reply.Value("a", 1), foreign, Reply.Value("b", 2));
        using var kv = Clients.Of(node);

        await kv.PutAsync("k", "a");

        Assert.Equal(["a", "b"], await kv.WatchAsync("k").Take(2).Select(entry => entry!.AsText()).ToListAsync());
    }

    [Theory]
    [InlineData(413)]
    [InlineData(414)]
    public async Task A_request_that_is_too_large_for_a_proxy_is_refused(int status)
    {
        using var node = new ScriptedNode(Reply.Of(status, "<html>"));
        using var kv = Clients.Of(node);

        var error = await Assert.ThrowsAsync<KvRefusedException>(() => kv.GetAsync("k"));

        Assert.Contains($"answered {status}, but not as an Akka.Kv node does", error.Message);
        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task A_listing_continues_after_its_last_page_and_past_an_empty_one()
    {
        using var node = new ScriptedNode(
            Reply.Of(200, """{"entries":[{"key":"a","version":"0000000000000001"}],"next":"a"}"""),
            Reply.Of(200, """{"entries":[{"key":"b","""),
            Reply.Of(200, """{"entries":[],"next":"b&"}"""),
            Reply.Of(200, """{"entries":[{"key":"c","version":"0000000000000002"}]}"""));
        using var kv = Clients.Of(node);

        Assert.Equal(["a", "c"], await kv.ListKeysAsync().Select(entry => entry.Key).ToListAsync());
        Assert.Contains("after=a&", node.Requests[2].Line);
        Assert.Contains("after=b%26&", node.Requests[3].Line);
    }
}
