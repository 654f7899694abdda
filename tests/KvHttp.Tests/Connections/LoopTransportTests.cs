using System.Collections.Concurrent;
using KvHttp.Tests.Access;
using KvHttp.Tests.Batches;
using KvPlatform.Loops;

namespace KvHttp.Tests.Connections;

/// <summary>Which thread runs what. All other tests of connections run on this transport too.</summary>
[OnlyOn(Systems.Linux)]
public sealed class LoopTransportTests : IDisposable
{
    private readonly Loop _loop = new("test", readsSockets: true);
    private readonly ConcurrentQueue<string> _blocked = new();

    /// <summary>For each message to the front, whether the loop has sent it.</summary>
    private readonly ConcurrentQueue<bool> _onLoop = new();

    public LoopTransportTests() => _loop.OnBlocked = _blocked.Enqueue;

    public void Dispose() => _loop.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Small_requests_run_on_the_loop_and_handshakes_do_not(bool isSecure)
    {
        await using var listener = await StartAsync(isSecure ? new FakeAccess().Settings : null);
        using var client = await listener.ConnectAsync();

        await ReachLoopAsync(client, isSecure ? [FakeAccess.As("admin")] : []);

        Assert.False(_onLoop.First());
        Assert.Empty(_blocked);
    }

    [Fact]
    public async Task Large_bodies_and_other_routes_leave_the_loop_and_the_connection_comes_back()
    {
        await using var listener = await StartAsync();
        using var client = await listener.ConnectAsync();
        string[] heavy =
        [
            Listener.Request("PUT", "/v0/entity?id=large", new string('v', MemoryBudget.SmallValue + 1)),
            Listener.Request("PUT", "/v0/entity?id=large", new string('v', 500_000)),
            Listener.Request("PUT", "/v0/entity?id=parts", null, "Transfer-Encoding: chunked") + "1\r\nv\r\n0\r\n\r\n",
            Batch.Request(Batch.Puts(count: 2, size: 20_000)),
            Batch.Request(Batch.Puts(count: 1), path: "/v0/transaction"),
        ];

        foreach (var request in heavy)
        {
            await ReachLoopAsync(client);
            _onLoop.Clear();
            await client.SendAsync(request);
            var response = await client.ReadAsync();
            if (response["Transfer-Encoding"] is not null)
                await client.ReadChunksAsync();

            Assert.InRange(response.Status, 200, 201);
            Assert.Equal([false], _onLoop);
        }
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(100_000, false)]
    public async Task A_small_batch_is_answered_on_the_loop_unless_it_finds_large_values(int size, bool isOnLoop)
    {
        // The header Server-Timing reads the clock as the response begins.
        var time = new WatchedTime();
        var settings = Listener.Settings with { TimeProvider = time, ServerTiming = true };
        await using var listener = await StartAsync(settings);
        await listener.SendAsync("PUT", "/v0/entity?id=k0", new string('v', size));
        using var client = await listener.ConnectAsync();

        await Eventually.Holds(
            async () =>
            {
                await client.SendAsync(Batch.Request(Batch.Gets(count: 3)));
                Assert.Equal(200, (await client.ReadAsync()).Status);
                Assert.InRange((await client.ReadChunksAsync()).Sum(chunk => chunk.Length), size, 2 * size + 1000);
                return _onLoop.Last();
            },
            "a small batch begins on the loop");

        Assert.Equal(isOnLoop, time.WasReadOnLoop);
    }

    [Fact]
    public async Task A_connection_outlives_its_loop()
    {
        await using var listener = await StartAsync();
        using var client = await listener.ConnectAsync();
        await ReachLoopAsync(client);

        _loop.Dispose();
        await _loop.Ended.WaitAsync(Eventually.Patience);

        await client.SendAsync(Listener.Request("GET", "/v0/entity?id=none"));
        Assert.Equal(404, (await client.ReadAsync()).Status);
        Assert.Equal(404, (await listener.SendAsync("GET", "/v0/entity?id=none")).Status);
    }

    /// <summary>A request that comes before the pool is back at its read stays in the pool.</summary>
    private Task ReachLoopAsync(RawClient client, params string[] headers) => Eventually.Holds(
        async () =>
        {
            await client.SendAsync(Listener.Request("PUT", "/v0/entity?id=small", "v", headers));
            Assert.Equal(201, (await client.ReadAsync()).Status);
            return _onLoop.Last();
        },
        "a small request runs on the loop");

    private Task<Listener> StartAsync(HttpSettings? settings = null) => Listener.StartAsync(
        settings, node => node with { NextLoop = () => _loop, Front = new WatchedFront(node.Front, _onLoop) });

    private sealed class WatchedTime : TimeProvider
    {
        public bool WasReadOnLoop { get; private set; }

        public override long GetTimestamp()
        {
            WasReadOnLoop = Loop.Current is not null;
            return base.GetTimestamp();
        }
    }

    private sealed class WatchedFront(IActorRef front, ConcurrentQueue<bool> onLoop) : ReplyRef
    {
        protected override IActorRef Owner => front;

        protected override void OnMessage(object message, IActorRef? sender)
        {
            onLoop.Enqueue(Loop.Current is not null);
            front.Tell(message, sender);
        }
    }
}
