using Akka.TestKit;
using KvMessages.Peer;
using KvNode.Hints;

namespace KvNode.Tests.Hints;

public sealed class CatchUpTests : ActorTest
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private readonly TaskCompletionSource _done = new();
    private readonly Stage _stage;
    private readonly TestProbe _b;
    private readonly TestProbe _c;

    public CatchUpTests()
    {
        _stage = new Stage(this);
        (_b, _c) = (CreateTestProbe(), CreateTestProbe());
    }

    [Fact]
    public void A_node_that_starts_waits_until_each_peer_has_delivered()
    {
        Start(Patience);
        Assert.Equal(new HintsPlease("a:1"), _b.ExpectMsg<HintsPlease>(Patience));
        _b.Reply(new HintsDelivered("b:1", 3));
        // It is asked again: it may not have been there the first time.
        _c.ExpectMsg<HintsPlease>(Patience);
        _c.ExpectMsg<HintsPlease>(Patience);
        Assert.False(_done.Task.IsCompleted);

        _c.Reply(new HintsDelivered("c:1", 0));

        AwaitCondition(() => _done.Task.IsCompleted);
    }

    [Fact]
    public void A_starting_node_does_not_wait_for_peers_that_are_down_or_go_down()
    {
        _stage.Peers.FindOther("b:1")!.Lost("connection refused");
        Start(Patience);
        _c.ExpectMsg<HintsPlease>(Patience);
        _stage.Peers.FindOther("c:1")!.Lost("the connection was closed");

        AwaitCondition(() => _done.Task.IsCompleted);
        _b.ExpectNoMsg(TimeSpan.Zero);
    }

    [Fact]
    public void A_starting_node_waits_no_longer_than_the_timeout()
    {
        Start(TimeSpan.FromMilliseconds(100));

        AwaitCondition(() => _done.Task.IsCompleted);
    }

    private void Start(TimeSpan timeout)
    {
        var node = TestNode.In(Sys, new FakeRemoting(peer => peer == "b:1" ? _b.Ref : _c.Ref));
        Sys.ActorOf(Props.Create(() => new CatchUp(node, _stage.Peers, timeout, _done)));
    }
}
