using KvHttp.Store;
using KvPlatform.Loops;

namespace KvHttp.Tests.Store;

public sealed class PendingReplyTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly Unavailable Reply = new("a reply", TimeSpan.Zero);

    private readonly FakeTimeProvider _time = new();
    private readonly PendingReply _pending;
    private readonly Task<object> _asked;

    public PendingReplyTests()
    {
        _pending = new PendingReply(ActorRefs.Nobody, _time, mayUseLoop: false);
        _asked = _pending.AskAsync(new GetEntity(Key.Of("a"), new Quorum(1, 1), Patience), Patience).AsTask();
    }

    [Fact]
    public async Task The_first_reply_in_time_counts_whatever_follows()
    {
        _time.Advance(Patience - TimeSpan.FromMilliseconds(1));
        _pending.Tell(Reply);
        _pending.Tell(new Unavailable("another", TimeSpan.Zero));
        _time.Advance(Patience);

        Assert.Same(Reply, await _asked);
    }

    [Fact]
    public async Task On_a_loop_a_reply_that_is_due_with_the_timeout_comes_first()
    {
        using var loop = new Loop("test");

        loop.Post(new LoopWork(() =>
        {
            // A deadline takes two steps: its timer, and its coordinator.
            loop.Post(new LoopWork(() => loop.Post(new LoopWork(() => _pending.Tell(Reply)))));
            _time.Advance(Patience);
        }));

        Assert.Same(Reply, await _asked);
    }

    [Fact]
    public async Task On_a_loop_the_timeout_still_comes()
    {
        using var loop = new Loop("test");

        loop.Post(new LoopWork(() => _time.Advance(Patience)));

        Assert.Same(ReceiveTimeout.Instance, await _asked.WaitAsync(Eventually.Patience));
    }

    [Fact]
    public async Task A_reply_after_the_timeout_is_ignored()
    {
        _time.Advance(Patience);
        _pending.Tell(Reply);

        Assert.Same(ReceiveTimeout.Instance, await _asked);
    }
}
