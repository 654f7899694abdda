using System.Collections.Concurrent;
using KvHttp.Reports;

namespace KvHttp.Tests.Responses;

public sealed class ResponseThreadTests
{
    private const int Pairs = 20;

    [Fact]
    public async Task A_thread_that_writes_a_response_does_not_get_the_pipelined_requests_behind_it()
    {
        var health = new WatchedHealth();
        var lent = 0;
        await using var listener = await Listener.StartAsync(adapt: node => node with
        {
            Health = health,
            QueueResponse = response =>
            {
                Interlocked.Increment(ref lent);
                new Thread(response.Execute).Start();
            },
        });
        using var client = await listener.ConnectAsync();
        var pair = Listener.Request("GET", "/v0/entity?id=none") + Listener.Request("GET", "/health/live");

        await client.SendAsync(string.Concat(Enumerable.Repeat(pair, Pairs)));

        for (var i = 0; i < Pairs; i++)
            Assert.Equal((404, 200), ((await client.ReadAsync()).Status, (await client.ReadAsync()).Status));
        Assert.Equal(Pairs, lent);
        Assert.Equal(Enumerable.Repeat(true, Pairs), health.WasAskedInPool);
    }

    private sealed class WatchedHealth : INodeHealth
    {
        public ConcurrentQueue<bool> WasAskedInPool { get; } = new();

        public bool Live
        {
            get
            {
                WasAskedInPool.Enqueue(Thread.CurrentThread.IsThreadPoolThread);
                return true;
            }
        }

        public bool Ready => true;

        public string Reason => "";
    }
}
