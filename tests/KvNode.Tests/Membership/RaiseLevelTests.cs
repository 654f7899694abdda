using Akka.TestKit;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Tests.Restore;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>The gossiper of <c>a:1</c> in a ring of two that has its identity; the test plays <c>b:1</c>.</summary>
public sealed class RaiseLevelTests : ActorTest
{
    private static readonly RingState Two = RingState.Of("a:1", "b:1").Started().Identified();
    private static readonly RingState Raised = Two.AtLeast(RingLevel.Conditions);
    private static readonly RaiseLevel Raise = new(RingLevel.Conditions);

    private readonly MemoryRing _store = new();
    private readonly PeerTable _peers;
    private readonly NodeContext _node;
    private readonly TestProbe _b;
    private readonly IActorRef _gossiper;

    public RaiseLevelTests()
        : base(TestConfig.Local)
    {
        _b = CreateTestProbe();
        var ring = HashRing.Of(Two);
        _node = TestNode.In(Sys, new FakeRemoting(_ => _b.Ref));
        _peers = new PeerTable(ring, ring.Find("a:1")!, member => new Peer(
            member, Stage.Health, TimeProvider.System, _ => ActorRefs.Nobody));
        var settings = NodeSettings.Read(ConfigLayers.Load([], ["kv.storage.restart-backoff-min=10ms"]));
        _gossiper = new RingStartup(_store, Restores.None, Two, "a:1").Start(
            _node, settings.RingKeeping, ["a:1", "b:1"], _peers,
            new RingGrace(own: null),
            new RequestDefaults(RingCopies.All, settings.Replication.AskAgainAfter), settings.Storage.NewBackoff());
    }

    [Fact]
    public void The_level_is_reached_when_the_raised_ring_is_saved_and_in_use_and_the_others_are_told()
    {
        Open(RingHeader.Supported);
        _gossiper.Tell(Raise, TestActor);
        Assert.Equal(LevelRefusal.Unsettled, ExpectMsg<LevelRefused>().Refusal);

        _gossiper.Tell(News(Two), _b);
        _gossiper.Tell(Raise, TestActor);

        ExpectMsg<LevelReached>();
        Assert.Equal(Raised.ToString(), _store.Load());
        Assert.True(_peers.Ring.Allows(RingLevel.Conditions));
        Assert.Equal(Raised.ToString(), ((RingNews)_b.FishForMessage(message => message is RingNews)).State);
    }

    [Fact]
    public void A_level_that_cannot_be_saved_is_not_reached_until_it_can()
    {
        Open(RingHeader.Supported);
        _store.IsFull = true;
        _gossiper.Tell(News(Two), _b);
        _gossiper.Tell(Raise, TestActor);

        Assert.Contains("cannot save the ring", ExpectMsg<LevelRefused>().Reason);
        Assert.False(_peers.Ring.Allows(RingLevel.Conditions));
        _store.IsFull = false;
        AwaitCondition(() => _peers.Ring.Allows(RingLevel.Conditions));
        _gossiper.Tell(Raise, TestActor);
        ExpectMsg<LevelReached>();
    }

    [Fact]
    public void A_raised_ring_is_adopted_only_once_the_table_is_known_to_keep_tags()
    {
        _gossiper.Tell(News(Raised), _b);
        Assert.Equal((Two.ToString(), 1), OwnNews());
        Assert.Null(_node.Status.Reason);

        Open(RingHeader.Supported);
        _gossiper.Tell(News(Raised), _b);

        Assert.Equal((Raised.ToString(), 5), OwnNews());
    }

    [Fact]
    public void A_node_without_tags_does_not_adopt_a_raised_ring_and_stops_serving()
    {
        Open(RingLevel.Identified);

        EventFilter.Error(contains: "cannot keep the tags").ExpectOne(() =>
        {
            _gossiper.Tell(News(Raised), _b);
            _gossiper.Tell(News(Raised), _b);
            Assert.Equal((Two.ToString(), 1), OwnNews());
        });

        Assert.Contains("cannot keep the tags", _node.Status.Reason);
    }

    [Fact]
    public void An_emptied_node_without_tags_does_not_rejoin_a_raised_ring()
    {
        Open(RingLevel.Identified);
        var former = RingState.Of("a:1", "c:1").Started().Identified(identity: 8).AtLeast(RingLevel.Conditions);

        EventFilter.Error(contains: "cannot take part in the ring of c:1")
            .ExpectOne(() => _gossiper.Tell(News(former) with { Node = "c:1" }, _b));

        Assert.Equal((Two.ToString(), 1), OwnNews());
        Assert.Equal(RingConsent.LacksTags, _node.Status.Reason);
        Assert.Null(_store.Load());
    }

    [Fact]
    public void A_join_of_a_node_without_tags_that_comes_after_the_raise_is_not_taken()
    {
        Open(RingHeader.Supported);
        _gossiper.Tell(News(Raised), _b);
        var join = News(Two.Copying(new TakeIn("c:1"))) with { Node = "c:1", Level = 1 };

        EventFilter.Warning(contains: "c:1").ExpectOne(() =>
        {
            _gossiper.Tell(join with { DefaultFrom = 0 }, _b);
            _gossiper.Tell(join, _b);
            Assert.Equal((Raised.ToString(), 5), OwnNews());
        });
    }

    [Fact]
    public void A_starting_node_is_told_at_once_what_all_nodes_support()
    {
        Open(RingHeader.Supported);
        _gossiper.Tell(News(Two), _b);

        _gossiper.Tell(new RingDigest("b:1", Two.Version) { Level = 1 }, TestActor);

        Assert.Equal(2, ExpectMsg<RingDigest>().CommonLevel);
    }

    [Fact]
    public void A_node_that_keeps_only_tags_says_so_and_stops_serving_in_a_ring_with_transactions()
    {
        Open(RingLevel.Zones);

        EventFilter.Error(contains: "IEntryTable.KeepsIntents").ExpectOne(
            () => _gossiper.Tell(News(Two.AtLeast(RingLevel.Transactions)) with { Level = 4 }, _b));

        _gossiper.Tell(new RingDigest("x:1", 0) { Level = 2 }, TestActor);
        var own = ExpectMsg<RingNews>();
        Assert.Equal((Two.ToString(), 3, true), (own.State, own.Level, own.LacksIntents));
        Assert.Equal(RingConsent.LacksIntents, _node.Status.Reason);
    }

    [Fact]
    public void A_node_whose_data_has_transactions_raises_the_ring_and_serves_nothing_until_it_can()
    {
        Open(RingHeader.Supported, hasTransactions: true);
        _gossiper.Tell(News(Two) with { Level = 3 }, _b);
        Assert.Equal(Two.ToString(), OwnNews().Ring);
        Assert.Contains("an earlier release runs on b:1", _node.Status.Reason);

        _gossiper.Tell(News(Two) with { Level = 4 }, _b);

        Assert.Equal(Two.AtLeast(RingLevel.Transactions).ToString(), OwnNews().Ring);
        Assert.Null(_node.Status.Reason);
    }

    [Fact]
    public void An_intent_that_turns_up_below_its_level_raises_the_ring()
    {
        Open(RingHeader.Supported);
        _gossiper.Tell(News(Two) with { Level = 4 }, _b);
        Assert.Equal(Two.ToString(), OwnNews().Ring);

        _gossiper.Tell(new MetIntent());

        Assert.Equal(Two.AtLeast(RingLevel.Transactions).ToString(), OwnNews().Ring);
    }

    private static RingNews News(RingState ring) =>
        new("b:1", ring.ToString()) { Level = 2, DefaultFrom = RingCopies.All };

    private void Open(RingLevel table, bool hasTransactions = false) =>
        _gossiper.Tell(new OwnData(() => false, _ => { }, table) { HasTransactions = hasTransactions });

    private (string Ring, int Level) OwnNews()
    {
        _gossiper.Tell(new RingDigest("x:1", 0) { Level = 4 }, TestActor);
        var news = ExpectMsg<RingNews>();
        return (news.State, news.Level);
    }
}
