using Akka.Event;
using KvNode.Peers;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Peers;

/// <summary>A peer has accepted this node's connection, opened none, and let the hello time out.</summary>
public sealed class GreetingTests : ActorTest
{
    private readonly FakeTimeProvider _time = new();
    private readonly TaskCompletionSource _done = new();
    private readonly FakeRemoting _remoting =
        new(_ => ActorRefs.Nobody) { LongestDial = TimeSpan.FromSeconds(5), OneWay = { "b:1" } };

    private readonly Peer _peer;
    private readonly Greeting _greeting;

    public GreetingTests()
    {
        _peer = new Stage(this).Peers.FindOther("b:1")!;
        var node = TestNode.In(Sys, _remoting) with { Time = _time };
        _greeting = new(node, [_peer], TimeSpan.FromSeconds(1), NoLogger.Instance, _done);
        _greeting.TimeOut();
    }

    [Fact]
    public void The_peer_is_awaited_until_it_is_heard()
    {
        Assert.False(IsDoneAfter(10));

        _greeting.Heard(_peer);

        Assert.True(_done.Task.IsCompleted);
    }

    [Fact]
    public void Once_it_has_connected_or_stopped_it_gets_one_more_hello_timeout()
    {
        Assert.False(IsDoneAfter(10));

        _remoting.OneWay.Clear();

        Assert.Equal((false, true), (IsDoneAfter(0.5), IsDoneAfter(0.5)));
    }

    [Fact]
    public void If_it_never_connects_the_node_starts_after_40_seconds() =>
        Assert.Equal((false, true), (IsDoneAfter(39), IsDoneAfter(1)));

    private bool IsDoneAfter(double seconds)
    {
        _time.Advance(TimeSpan.FromSeconds(seconds));
        _greeting.Check();
        return _done.Task.IsCompleted;
    }
}
