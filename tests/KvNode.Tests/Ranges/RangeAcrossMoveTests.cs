using KvMessages;
using KvNode.Peers;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Ranges;

/// <summary>Scans during a move in which d replaces c.</summary>
public sealed class RangeAcrossMoveTests : RangeCoordinatorTest
{
    private static readonly RingState Copying = Stage.First.Copying(new TakeIn("d:1"), new TakeOut("c:1"));

    private static readonly Dictionary<string, HashRing> Stages = new()
    {
        ["before"] = HashRing.Of(Stage.First),
        ["copying"] = HashRing.Of(Copying),
        ["cancelled"] = HashRing.Of(Copying.Copying(new CancelMove())),
        ["switched"] = HashRing.Of(RingMove.Advance(Copying)),
        ["cancelled too late"] = HashRing.Of(RingMove.Advance(Copying).Merge(Copying.Copying(new CancelMove()))),
        ["caught up"] = HashRing.Of(RingMove.EndOf(Copying)),
    };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_scan_that_outlasts_the_catch_up_asks_the_new_owners_again(bool isListing)
    {
        string[] owners = ["a:1", "b:1", "d:1"];
        Servers["d:1"] = Stage.ProbeOf("d:1");
        Stage.Peers.Follow(Stages["switched"]);
        var range = Start(listing: isListing ? new ListingPage(AfterStart: false, KeysOnly: false) : null);
        Array.ForEach(owners, owner => Answer(owner, Values("k1"), next: null));
        Answer("c:1", Values("k1"), next: "k1");
        Assert.Equal(["k1 1"], Shown(Client.ExpectMsg<RangeChunk>()));

        range.Tell(NextChunk.Instance, Client.Ref);
        Servers["c:1"].ExpectMsg<ScanPage>();
        Stage.Peers.Follow(Stages["caught up"]);
        Servers["c:1"].Reply(new ScannedPage([], null));

        foreach (var owner in owners)
        {
            Servers[owner].ExpectMsg<ScanPage>(page => page.AfterStart && page.Start.Equals(Key.Of("k1")));
            Servers[owner].Reply(new ScannedPage(Values("k2"), null));
        }

        Assert.Equal(["k2 1"], Shown(Client.ExpectMsg<RangeChunk>(chunk => chunk.IsLast)));
    }

    [Fact]
    public void During_a_catch_up_a_scan_needs_a_majority_of_the_former_owners_too()
    {
        Servers["d:1"] = Stage.ProbeOf("d:1");
        Stage.Peers.Follow(Stages["switched"]);
        Start();

        Answer("a:1", [], next: null);
        Answer("d:1", [], next: null);
        Fail("b:1", "down");
        Fail("c:1", "down");

        Client.ExpectMsg<NotEnoughReplicas>();
    }

    [Theory]
    [InlineData("before", "copying", true, true)]
    [InlineData("copying", "cancelled", true, true)]
    [InlineData("copying", "switched", false, false)]
    [InlineData("copying", "caught up", false, false)]
    [InlineData("cancelled", "cancelled too late", false, false)]
    [InlineData("switched", "cancelled too late", true, true)]
    [InlineData("switched", "caught up", false, true)]
    public void A_page_counts_only_if_no_stage_ended_while_it_was_read(
        string admitted, string answered, bool pageCounts, bool writeCounts)
    {
        Stage.Peers.Follow(Stages[answered]);

        Assert.Equal(pageCounts, Passes(new ScannedPage([], null)));
        Assert.Equal(writeCounts, Passes(new Journaled(Version.None)));

        bool Passes(ReplicaReply reply)
        {
            new FencedAsker(Client.Ref, Stage.Peers, Stages[admitted]).Tell(reply, TestActor);
            return Client.ExpectMsg<ReplicaReply>() != FencedAsker.Overtaken;
        }
    }
}
