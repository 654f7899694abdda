using System.Net.Sockets;
using KvTesting.Processes;
using Microsoft.Extensions.Logging;

namespace KvHttp.Tests.Connections;

public sealed class StopTests
{
    private static readonly TimeSpan Never = TimeSpan.FromHours(1);

    [Fact]
    public async Task A_stop_finishes_requests_in_flight_and_refuses_new_ones()
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => null;
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("PUT", "/v0/entity?id=k&timeout=20000", "v"));
        await Eventually.Holds(() => listener.Front.Requests.Count == 1, "the front was asked");

        var stop = listener.Server.StopAsync(Never);

        await Assert.ThrowsAsync<SocketException>(() => listener.ConnectAsync());
        Assert.False(stop.IsCompleted);
        listener.Front.Askers.First().Tell(new Written(new Version(1), 2, 3));
        Assert.Equal(201, (await client.ReadAsync()).Status);
        Assert.True(await client.IsClosedAsync(), "the connection was kept");
        await stop.WaitAsync(Eventually.Patience);
        Assert.Empty(listener.Log.Lines);
    }

    [Fact]
    public async Task An_idle_connection_is_notified_before_it_is_closed()
    {
        await using var listener = await Listener.StartAsync(
            Listener.Settings with { IdleStopTimeout = Never });
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("PUT", "/v0/entity?id=k", "v"));
        Assert.Null((await client.ReadAsync())["Connection"]);

        var stop = listener.Server.StopAsync(Never);
        await Assert.ThrowsAsync<SocketException>(() => listener.ConnectAsync());
        var pipelined = Listener.Request("PUT", "/v0/entity?id=k", "w") + Listener.Request("GET", "/v0/entity?id=k");
        await client.SendAsync(pipelined + Listener.Request("HEAD", "/v0/entity?id=k"));

        Assert.Null((await client.ReadAsync())["Connection"]);
        Assert.Equal("w", (await client.ReadAsync()).Text);
        Assert.Equal("close", (await client.ReadAsync(toHead: true))["Connection"]);
        Assert.True(await client.IsClosedAsync(), "the connection was kept");
        await stop.WaitAsync(Eventually.Patience);
    }

    [Fact]
    public async Task Connections_that_stay_idle_are_closed()
    {
        await using var listener = await Listener.StartAsync();
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", "/health/live"));
        await client.ReadAsync();

        await listener.Server.StopAsync(Never).WaitAsync(Eventually.Patience);

        Assert.True(await client.IsClosedAsync(), "the connection was kept");
        Assert.Empty(listener.Log.Lines);
    }

    [Fact]
    public async Task A_request_that_does_not_end_is_cut_off_after_the_timeout()
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => null;
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("PUT", "/v0/entity?id=k&timeout=20000", "v"));
        await Eventually.Holds(() => listener.Front.Requests.Count == 1, "the front was asked");

        await listener.Server.StopAsync(TimeSpan.FromMilliseconds(100)).WaitAsync(Eventually.Patience);

        Assert.True(await client.IsClosedAsync(), "the connection was kept");
        Assert.Single(listener.Log.Lines);
    }

    [Fact]
    public async Task An_upload_that_the_stop_cuts_off_is_no_error()
    {
        await using var listener = await Listener.StartAsync(
            Listener.Settings with { MinDataRate = 0 }, level: LogLevel.Debug);
        using var client = await listener.ConnectAsync();
        await client.SendAsync(
            Listener.Request("PUT", "/v0/entity?id=k", null, "Content-Length: 10", "Expect: 100-continue"));
        Assert.Equal(100, (await client.ReadAsync(toHead: true)).Status);

        await listener.Server.StopAsync(TimeSpan.Zero).WaitAsync(Eventually.Patience);

        await Eventually.Holds(
            () => listener.Log.Lines.Any(line => line.Contains("The client of PUT /v0/entity disconnected")),
            "the upload counts as a disconnect");
    }

    [Fact]
    public async Task A_reply_that_comes_after_the_stop_is_no_error()
    {
        await using var listener = await Listener.StartAsync(level: LogLevel.Debug);
        listener.Front.Answer = _ => null;
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("PUT", "/v0/entity?id=k&timeout=20000", "v"));
        await Eventually.Holds(() => listener.Front.Askers.Count == 1, "the front was asked");
        await listener.Server.StopAsync(TimeSpan.Zero).WaitAsync(Eventually.Patience);

        listener.Front.Askers.Single().Tell(new NotEnoughReplicas(2, 0, 3, OutcomeUnknown: true, "late"), null);

        await Eventually.Holds(() => listener.Log.Lines.Any(IsItsEnd), "the request has ended");
        Assert.Contains("The client of PUT /v0/entity disconnected", listener.Log.Lines.First(IsItsEnd));

        static bool IsItsEnd(string line) => line.Contains("The client of PUT") || line.Contains("unhandled exception");
    }

    [Fact]
    public async Task The_port_can_be_bound_again_at_once()
    {
        await using var first = await Listener.StartAsync(Listener.Settings with { Port = FreePorts.Next() });
        using var idle = await first.ConnectAsync();
        await idle.SendAsync(Listener.Request("PUT", "/v0/entity?id=k", "v"));
        Assert.Equal(201, (await idle.ReadAsync()).Status);

        for (var i = 0; i < 3; i++)
        {
            await using var next = await RestartAsync(first, i);
            Assert.Equal(first.Port, next.Port);
            Assert.Equal(404, (await next.SendAsync("GET", "/v0/entity?id=k")).Status);
        }

        Assert.True(await idle.IsClosedAsync(), "an idle connection survived the stop");
    }

    [Fact]
    public async Task A_port_in_use_is_named_in_the_error()
    {
        await using var first = await Listener.StartAsync();

        var error = await Assert.ThrowsAsync<IOException>(
            () => Listener.StartAsync(Listener.Settings with { Port = first.Port }));

        Assert.Contains($"localhost:{first.Port}", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_stop_has_no_effect()
    {
        await using var listener = await Listener.StartAsync();

        await listener.Server.StopAsync(TimeSpan.FromSeconds(1));
        await listener.Server.StopAsync(TimeSpan.FromSeconds(1));
        await listener.Server.DisposeAsync();
    }

    private static async Task<Listener> RestartAsync(Listener first, int round)
    {
        if (round == 0)
            await first.Server.StopAsync(TimeSpan.FromSeconds(5));
        return await Listener.StartAsync(Listener.Settings with { Port = first.Port });
    }
}
