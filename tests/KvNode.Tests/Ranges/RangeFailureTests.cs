using KvMessages;
using KvNode.Ranges;

namespace KvNode.Tests.Ranges;

/// <summary>A range whose nodes fail, are down or stay silent.</summary>
public sealed class RangeFailureTests : RangeCoordinatorTest
{
    [Fact]
    public void One_node_that_fails_is_left_out()
    {
        Start();
        Answer("a:1", [RangeSamples.Of("k1", 1)], next: null);
        Fail("b:1", "its disk is gone");
        Answer("c:1", [RangeSamples.Of("k2", 1)], next: null);

        var chunk = Client.ExpectMsg<RangeChunk>();

        Assert.Equal(["k1 1", "k2 1"], Shown(chunk));
        Assert.Equal((true, 2, 3), (chunk.IsLast, chunk.Acks, chunk.From));
        Assert.Equal(["b:1"], chunk.LeftOut);
    }

    [Fact]
    public void Two_nodes_that_fail_end_the_range_at_once_with_their_reasons()
    {
        var range = Start();
        Fail("b:1", "its disk is gone");
        Fail("c:1", "it is on fire");

        var reply = Client.ExpectMsg<NotEnoughReplicas>();

        Assert.Equal((2, 1, 3, false), (reply.Needed, reply.Acks, reply.From, reply.OutcomeUnknown));
        Assert.EndsWith("b:1: its disk is gone; c:1: it is on fire", reply.Detail, StringComparison.Ordinal);
        ExpectTerminated(range);
    }

    [Fact]
    public void A_node_that_fails_midway_is_left_out_and_a_second_one_ends_the_range()
    {
        var range = Start();
        foreach (var node in Servers.Keys)
            Answer(node, [RangeSamples.Of("k1", 1)], next: "k1");
        var chunk = Client.ExpectMsg<RangeChunk>();

        Client.Send(chunk.Stream, NextChunk.Instance);
        Fail("a:1", "gone");
        Answer("b:1", [RangeSamples.Of("k2", 1)], next: "k2");
        Answer("c:1", [RangeSamples.Of("k2", 1)], next: "k2");
        Assert.Equal(["k2 1"], Shown(Client.ExpectMsg<RangeChunk>()));

        Client.Send(chunk.Stream, NextChunk.Instance);
        Servers["a:1"].ExpectNoMsg(TimeSpan.FromMilliseconds(50));
        Fail("b:1", "gone, too");
        Client.ExpectMsg<NotEnoughReplicas>();
        ExpectTerminated(range);
    }

    [Fact]
    public void A_node_that_is_known_to_be_down_costs_no_time()
    {
        Stage.Peers[Stage.Replication.Ring.Find("b:1")!].Lost("was not heard");
        Start();
        Answer("a:1", [], next: null);
        Answer("c:1", [], next: null);

        Assert.Equal(2, Client.ExpectMsg<RangeChunk>().Acks);
    }

    [Fact]
    public void A_node_that_is_lost_while_it_is_asked_is_left_out_at_once()
    {
        Start();
        Answer("a:1", [], next: null);
        Answer("c:1", [], next: null);
        Servers["b:1"].ExpectMsg<ScanPage>();

        Stage.Peers[Stage.Replication.Ring.Find("b:1")!].Lost("the connection was closed");

        Assert.True(Client.ExpectMsg<RangeChunk>().IsLast);
    }

    [Fact]
    public void A_node_that_is_silent_is_left_out_when_its_time_is_over()
    {
        using var timers = new HeldTimers(Sys);
        Start(timeout: TimeSpan.FromMilliseconds(200));
        Answer("a:1", [RangeSamples.Of("k1", 1)], next: null);
        Answer("c:1", [], next: null);
        Servers["b:1"].ExpectMsg<ScanPage>();
        // An asker ends when it has passed its answer on.
        ExpectTerminated(Watch(Servers["a:1"].LastSender));
        ExpectTerminated(Watch(Servers["c:1"].LastSender));
        timers.Release();

        Assert.Equal(["k1 1"], Shown(Client.ExpectMsg<RangeChunk>()));
        Servers["b:1"].Reply(new ScannedPage([RangeSamples.Of("late", 1)], Next: null));
    }

    [Fact]
    public void A_nodes_own_range_that_cannot_be_read_says_why()
    {
        var table = new MemoryTable { Damaged = Key.Of("a") };
        table.Put(RangeSamples.Of("a", 1));
        var store = StoreOf(Long, table);
        var request = new RangeEntities(
            RangeSamples.First, null, 10, IsCluster: false, new Quorum(1, 1), TimeSpan.FromSeconds(10));
        var range = Sys.ActorOf(RangeCoordinator.Props(request, Client.Ref, Stage.Replication, store));
        Watch(range);

        Assert.Contains(
            $"the row of {table.Damaged} is damaged", Client.ExpectMsg<Unavailable>().Detail, StringComparison.Ordinal);
        ExpectTerminated(range);
    }
}
