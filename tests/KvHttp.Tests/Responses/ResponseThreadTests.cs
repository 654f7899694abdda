using System.Collections.Concurrent;
using KvHttp.Reports;
using KvHttp.Store;
using KvPlatform.Loops;

namespace KvHttp.Tests.Responses;

public sealed class ResponseThreadTests
{
    private const int Pairs = 20;

    [Theory]
    [InlineData(MemoryBudget.SmallValue, true)]
    [InlineData(MemoryBudget.SmallValue + 1, false)]
    public async Task Only_a_small_value_is_sent_by_the_loop_that_has_found_it(int size, bool isOnLoop)
    {
        using var loop = new Loop("test");
        var request = new GetEntity(Key.Of("a"), new Quorum(1, 1), Eventually.Patience);
        var found = new Found(Entry.Put(request.Key, Version.Of(1, 0, 1), new byte[size], null), 1, 1);
        var pending = new PendingReply(ActorRefs.Nobody, TimeProvider.System, mayUseLoop: true);
        var resumed = ResumeAsync();

        loop.Post(new LoopWork(() => pending.Tell(found)));

        Assert.Equal(isOnLoop, await resumed == loop);

        async Task<Loop?> ResumeAsync()
        {
            await pending.AskAsync(request, request.Timeout).ConfigureAwait(false);
            return Loop.Current;
        }
    }

    [Fact]
    public async Task Another_route_leaves_the_loop_even_if_it_is_pipelined_behind_a_response()
    {
        using var loop = new Loop("test");
        var health = new WatchedHealth();
        await using var listener = await Listener.StartAsync(adapt: node => node with { Health = health });
        listener.Front.Answer = _ =>
        {
            var asker = listener.Front.Askers.Last();
            loop.Post(new LoopWork(() => asker.Tell(new NotFound(1, 1))));
            return null;
        };
        using var client = await listener.ConnectAsync();
        var pair = Listener.Request("GET", "/v0/entity?id=none") + Listener.Request("GET", "/health/live");

        await client.SendAsync(string.Concat(Enumerable.Repeat(pair, Pairs)));

        for (var i = 0; i < Pairs; i++)
            Assert.Equal((404, 200), ((await client.ReadAsync()).Status, (await client.ReadAsync()).Status));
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
