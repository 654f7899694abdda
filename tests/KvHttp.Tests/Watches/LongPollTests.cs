using KvTesting.Telemetry;

namespace KvHttp.Tests.Watches;

public sealed class LongPollTests
{
    private const string Target = "/v0/watch?id=k&seen=none";

    [Fact]
    public async Task A_bad_query_of_either_form_names_its_parameter_and_opens_no_watch()
    {
        (string Query, string Parameter)[] cases =
        [
            ("", "id"), ("seen=none", "id"), ("id=&seen=none", "id"), ("id=k&prefix=k", "id"), ("id=k", "seen"),
            ("id=k&seen=", "seen"), ("id=k&seen=12", "seen"), ("id=k&seen=%22", "seen"), ("id=k&seen=%z", "seen"),
            ("id=k&seen=none&wait=300001", "wait"), ("id=k&seen=none&wait=6m", "wait"), ("prefix=&wait=1", "wait"),
            ("id=k&seen=none&resume=x", "resume"), ("prefix=a&prefix=", "prefix"), ("prefix=%ff", "prefix"),
            ("prefix=" + new string('k', 1025), "prefix"), ("prefix=&values=2", "values"),
        ];
        await using var listener = await Listener.StartAsync();

        foreach (var (query, parameter) in cases)
        {
            var answer = await listener.SendAsync("GET", $"/v0/watch?{query}", null, "Accept: text/event-stream");
            Assert.Equal(
                (query, 400, parameter), (query, answer.Status, answer.Problem().GetProperty("parameter").GetString()));
        }

        Assert.Empty(listener.Front.Requests);
    }

    [Theory]
    [InlineData("seen=none", null, 30_000)]
    [InlineData("seen=00000000000000ff&wait=0", 255ul, 0)]
    [InlineData("seen=%2200000000000000ff%22&wait=300000", 255ul, 300_000)]
    [InlineData("seen=W/%2200000000000000ff%22", 255ul, 30_000)]
    public async Task The_node_gets_the_version_and_the_wait(string query, ulong? seen, int wait)
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => new Unchanged();

        var answer = await listener.SendAsync("GET", $"/v0/watch?id=a+b&{query}");

        var poll = listener.OnlyRequest<WatchKey>();
        Assert.Equal(("a b", seen, wait), (poll.Key.ToString(), poll.Seen?.Value, (int)poll.Wait.TotalMilliseconds));
        Assert.Equal((304, seen is null ? null : $"\"{seen:x16}\""), (answer.Status, answer["ETag"]));
    }

    [Fact]
    public async Task Waiting_takes_no_permit_from_reads_and_is_not_measured_as_latency()
    {
        await using var listener = await Listener.StartAsync(Listener.Settings with { MaxInFlight = 1 });
        using var client = await WaitAsync(listener);

        Assert.Equal(404, (await listener.SendAsync("GET", "/v0/entity?id=k")).Status);
        listener.Front.Askers.First().Tell(new Found(ScriptedRange.Entry("k", "new\r\n"), 2, 3));

        Assert.Equal("new\r\n", (await client.ReadAsync()).Text);
        await client.SendAsync(Listener.Request("GET", "/metrics"));
        var metrics = (await client.ReadAsync()).Text;
        Assert.Equal(1, ExposedMetrics.Parse(metrics).Samples["kv_watch_requests_total{status=\"200\"}"]);
        Assert.DoesNotContain("/v0/watch", metrics);
    }

    [Fact]
    public async Task Watches_leave_half_of_the_connections_to_other_requests()
    {
        await using var listener = await Listener.StartAsync(Listener.Settings with { MaxConnections = 3 });
        using var waiting = await WaitAsync(listener);

        Assert.Contains("half of its connection limit", (await listener.SendAsync("GET", Target)).Text);
        Assert.Equal(404, (await listener.SendAsync("GET", "/v0/entity?id=k")).Status);
    }

    [Fact]
    public async Task A_client_that_closes_its_side_frees_its_watch_and_still_gets_a_read()
    {
        await using var listener = await Listener.StartAsync();
        using var client = await WaitAsync(listener);

        client.FinishSending();

        Assert.Equal(404, (await client.ReadAsync()).Status);
        Assert.Same(listener.Front.Requests.First(), listener.Front.Cancelled.First());
    }

    [Fact]
    public async Task A_stopping_listener_answers_304_at_once()
    {
        await using var listener = await Listener.StartAsync();
        using var client = await WaitAsync(listener);

        await listener.Server.StopAsync(TimeSpan.FromSeconds(10));

        var answer = await client.ReadAsync();
        Assert.Equal((304, "close"), (answer.Status, answer["Connection"]));
        Assert.Empty(listener.Log.Lines);
    }

    [Fact]
    public async Task A_stopping_listener_does_not_tell_a_poll_without_a_wait_that_an_unread_key_is_unchanged()
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => null;
        var answer = listener.SendAsync("GET", "/v0/watch?id=k&seen=none&wait=0");
        await Eventually.Holds(() => !listener.Front.Requests.IsEmpty, "the watch is open");

        await listener.Server.StopAsync(TimeSpan.FromSeconds(10));

        Assert.Equal(503, (await answer).Status);
    }

    private static async Task<RawClient> WaitAsync(Listener listener)
    {
        listener.Front.Answer = request => request is WatchKey { Wait.Ticks: > 0 } ? null : new NotFound(2, 3);
        var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", Target));
        await Eventually.Holds(() => !listener.Front.Requests.IsEmpty, "the watch is open");
        return client;
    }
}
