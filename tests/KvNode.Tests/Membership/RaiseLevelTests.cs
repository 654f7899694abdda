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
    private static readonly RingState Raised = Two.AtLeast(RingLevel.Vetoes);
    private static readonly RaiseLevel Raise = new(RingLevel.Transactions);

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
    public void The_level_is_reached_without_consent_when_the_ring_is_saved_and_in_use_and_the_others_are_told()
    {
        Open();

        _gossiper.Tell(Raise, TestActor);

        ExpectMsg<LevelReached>();
        Assert.Equal(Raised.ToString(), _store.Load());
        Assert.True(_peers.Ring.UsesTransactions);
        Assert.Equal(Raised.ToString(), ((RingNews)_b.FishForMessage(message => message is RingNews)).State);
    }

    [Fact]
    public void A_level_that_cannot_be_saved_is_not_reached_until_it_can()
    {
        Open();
        _store.IsFull = true;
        _gossiper.Tell(Raise, TestActor);

        Assert.Contains("cannot save the ring", ExpectMsg<LevelRefused>().Reason);
        Assert.False(_peers.Ring.UsesTransactions);
        _store.IsFull = false;
        AwaitCondition(() => _peers.Ring.UsesTransactions);
        _gossiper.Tell(Raise, TestActor);
        ExpectMsg<LevelReached>();
    }

    [Fact]
    public void A_ring_with_transactions_is_adopted_only_once_the_data_is_open()
    {
        _gossiper.Tell(News(Raised), _b);
        Assert.Equal(Two.ToString(), OwnRing());

        Open();
        _gossiper.Tell(News(Raised), _b);

        Assert.Equal(Raised.ToString(), OwnRing());
    }

    [Fact]
    public void A_node_whose_data_has_transactions_serves_nothing_until_it_has_raised_the_ring()
    {
        Open(hasTransactions: true);
        _store.IsFull = true;
        _gossiper.Tell(new PeersGreeted());
        Assert.Equal(Two.ToString(), OwnRing());
        Assert.NotNull(_node.Status.Reason);

        _store.IsFull = false;

        AwaitCondition(() => _peers.Ring.UsesTransactions && _node.Status.Reason is null);
    }

    [Fact]
    public void An_intent_that_turns_up_below_its_level_raises_the_ring()
    {
        Open();
        Assert.Equal(Two.ToString(), OwnRing());

        _gossiper.Tell(new MetIntent());

        Assert.Equal(Raised.ToString(), OwnRing());
    }

    [Fact]
    public void The_ring_of_a_node_that_is_too_old_is_not_merged_and_the_node_is_reported()
    {
        Open();
        var news = News(Two.Copying(new TakeIn("c:1"))) with { Protocol = PeerProtocol.None };

        EventFilter.Warning(contains: "b:1 cannot take part in this ring, because it runs a release older").ExpectOne(
            () => _gossiper.Tell(news, _b));

        Assert.Equal(Two.ToString(), OwnRing());
        Assert.Null(_node.Status.Reason);
    }

    [Fact]
    public void A_joiner_that_is_too_old_is_reported_and_gets_no_ring()
    {
        EventFilter.Warning(contains: "c:1 cannot take part in this ring").ExpectOne(
            () => _gossiper.Tell(new RingDigest("c:1", 0) { Protocol = PeerProtocol.None }, TestActor));

        _gossiper.Tell(new Identify(1), TestActor);
        ExpectMsg<ActorIdentity>();
    }

    private static RingNews News(RingState ring) => new("b:1", ring.ToString()) { DefaultFrom = RingCopies.All };

    private void Open(bool hasTransactions = false) =>
        _gossiper.Tell(new OwnData(() => false, _ => { }) { HasTransactions = hasTransactions });

    private string OwnRing()
    {
        _gossiper.Tell(new RingDigest("x:1", 0), TestActor);
        return ExpectMsg<RingNews>().State;
    }
}
