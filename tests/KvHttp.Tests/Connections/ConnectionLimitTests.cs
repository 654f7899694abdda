using KvHttp.Tests.Access;

namespace KvHttp.Tests.Connections;

public sealed class ConnectionLimitTests
{
    private const string Entity = "/v0/entity?id=k";

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task At_the_limit_probes_are_answered_and_clients_are_refused_with_one_warning()
    {
        await using var listener = await StartAsync(_time);
        using var first = await listener.ConnectAsync();
        Assert.Equal(404, await GetAsync(first));

        for (var i = 0; i < 5; i++)
        {
            var refused = await listener.SendAsync("PUT", Entity, "v");
            Assert.Equal((503, "close"), (refused.Status, refused["Connection"]));
            Assert.Equal("not-applied", refused.Problem().GetProperty("outcome").GetString());
            Assert.Equal(200, (await listener.SendAsync("GET", "/health/ready")).Status);
        }

        Assert.Equal(404, await GetAsync(first));
        Assert.Contains("The largest client is 127.0.0.1, with 1.", Assert.Single(listener.Log.Lines));
        Assert.Contains("kestrel_rejected_connections_total 5", (await listener.SendAsync("GET", "/metrics")).Text);
    }

    [Fact]
    public async Task A_new_client_replaces_an_idle_connection()
    {
        await using var listener = await StartAsync(_time);
        using var idle = await listener.ConnectAsync();
        // Connections are accepted in order, so the first one has its slot after this.
        Assert.Equal(503, (await listener.SendAsync("GET", Entity)).Status);
        _time.Advance(TimeSpan.FromSeconds(1));

        using var client = await listener.ConnectAsync();

        Assert.Equal((404, 404), (await GetAsync(client), await GetAsync(client)));
        Assert.True(await idle.IsClosedAsync(), "the idle connection was kept");
    }

    [Fact]
    public async Task A_request_in_progress_is_not_idle()
    {
        await using var listener = await StartAsync(_time);
        listener.Front.Answer = _ => null;
        using var waiting = await listener.ConnectAsync();
        var answer = GetAsync(waiting);
        await Eventually.Holds(() => listener.Front.Askers.Count == 1, "the request reached the front");
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(503, (await listener.SendAsync("GET", Entity)).Status);

        listener.Front.Askers.Single().Tell(new NotFound(2, 3));
        Assert.Equal(404, await answer);
    }

    [Fact]
    public async Task A_probe_is_answered_when_silent_connections_hold_the_spare_slots_too()
    {
        await using var listener = await StartAsync(TimeProvider.System, spare: 1);
        using var regular = await listener.ConnectAsync();
        using var spare = await listener.ConnectAsync();
        await spare.SendAsync("GET /health/li");

        Assert.Equal(200, (await listener.SendAsync("GET", "/health/live")).Status);

        Assert.True(await spare.IsClosedAsync(), "the silent connection was kept");
        Assert.Equal(404, await GetAsync(regular));
    }

    [Fact]
    public async Task A_displaced_request_is_answered_before_its_connection_ends()
    {
        await using var listener = await Listener.StartAsync(
            new FakeAccess().Settings with { MaxConnections = 2, TimeProvider = _time });
        listener.Front.Answer = _ => null;
        using var first = await listener.ConnectAsync();
        using var second = await listener.ConnectAsync();
        foreach (var client in new[] { first, second })
            await client.SendAsync(Listener.Request("GET", Entity, null, FakeAccess.As("all")));
        await Eventually.Holds(() => listener.Front.Askers.Count == 2, "the requests reached the front");

        var newcomer = listener.SendAsync("GET", "/v0/entity?id=a/1", null, FakeAccess.As("reader"));
        await Eventually.Holds(() => listener.Front.Askers.Count == 3, "the newcomer reached the front");
        foreach (var asker in listener.Front.Askers)
            asker.Tell(new NotFound(2, 3));

        var answers = new[] { await first.ReadAsync(), await second.ReadAsync() };
        Assert.All(answers.Append(await newcomer), answer => Assert.Equal(404, answer.Status));
        Assert.Single(answers, answer => answer["Connection"] == "close");
    }

    private static Task<Listener> StartAsync(TimeProvider time, int spare = 64) => Listener.StartAsync(
        Listener.Settings with { MaxConnections = 1, SpareConnections = spare, TimeProvider = time });

    private static async Task<int> GetAsync(RawClient client)
    {
        await client.SendAsync(Listener.Request("GET", Entity));
        return (await client.ReadAsync()).Status;
    }
}
