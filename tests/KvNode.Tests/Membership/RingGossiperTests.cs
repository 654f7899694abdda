using Akka.Actor;
using Akka.TestKit;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;
using KvNode.Tests.Requests;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>The keeper of <c>a:1</c> in a ring of three; the test plays the others.</summary>
public sealed class RingGossiperTests : ActorTest
{
    private static readonly RingState First = RingState.Of("a:1", "b:1", "c:1");

    private readonly MemoryRing _store = new();
    private readonly RingState _ring = First.With(First.Nodes[0].Renew(100));
    private readonly PeerTable _peers;
    private readonly NodeContext _node;
    private readonly TestProbe _b;
    private readonly TestProbe _c;

    public RingGossiperTests()
        : base(TestConfig.Local)
    {
        (_b, _c) = (CreateTestProbe(), CreateTestProbe());
        var ring = HashRing.Of(_ring);
        _node = TestNode.In(Sys, new FakeRemoting(peer => peer == "b:1" ? _b.Ref : _c.Ref));
        _peers = new PeerTable(ring, ring.Find("a:1")!, member => new Peer(
            member, Stage.Health, TimeProvider.System, _ => ActorRefs.Nobody));
    }

    [Fact]
    public void At_the_start_all_others_hear_the_rings_version()
    {
        Start();

        Assert.Equal(new RingDigest("a:1", _ring.Version) { Level = 1 }, _b.ExpectMsg<RingDigest>());
        Assert.Equal(new RingDigest("a:1", _ring.Version) { Level = 1 }, _c.ExpectMsg<RingDigest>());
    }

    [Fact]
    public void Others_are_compared_with_again_and_again_each_in_turn()
    {
        Start("kv.ring.gossip-interval=10ms");

        for (var i = 0; i < 5; i++)
        {
            _b.ExpectMsg<RingDigest>();
            _c.ExpectMsg<RingDigest>();
        }
    }

    [Fact]
    public void Who_has_another_version_is_told_the_ring_and_who_has_the_same_is_not()
    {
        var keeper = Start();

        keeper.Tell(new RingDigest("b:1", _ring.Version), TestActor);
        keeper.Tell(new RingDigest("b:1", 5), TestActor);

        Assert.Equal(new RingNews("a:1", _ring.ToString()) { Level = 1 }, ExpectMsg<RingNews>());
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void News_are_saved_worked_with_and_passed_on()
    {
        var keeper = Start();
        var news = new TakeIn("d:1").ApplyTo(_ring, _ring.Nodes[1], now: 5);

        keeper.Tell(new RingNews("b:1", news.ToString()), TestActor);

        AwaitCondition(() => _peers.Ring.Version == news.Version);
        Assert.Equal(news.ToString(), _store.Load());
        Assert.Equal(["b:1", "c:1", "d:1"], _peers.Others.Select(peer => peer.Member.Address));
        Assert.Equal(news.ToString(), ((RingNews)_c.FishForMessage(message => message is RingNews)).State);
        // Who has sent it knows all of it.
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void Who_knows_less_is_answered_and_what_it_did_not_know_stays()
    {
        var keeper = Start();

        keeper.Tell(new RingNews("b:1", First.With(First.Nodes[1].Renew(200)).ToString()), TestActor);

        var merged = RingText.Read(ExpectMsg<RingNews>().State);
        Assert.Equal([100, 200, 0], merged.Nodes.Select(node => node.Incarnation));
    }

    /// <summary>Of two nodes that both cannot save each would tell the other what it knows, again and again.</summary>
    [Fact]
    public void An_answer_is_not_answered()
    {
        var keeper = Start();

        keeper.Tell(new RingNews("b:1", First.ToString(), IsAnswer: true), TestActor);
        keeper.Tell(new RingNews("b:1", First.ToString()), TestActor);

        Assert.True(ExpectMsg<RingNews>().IsAnswer);
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void What_cannot_be_saved_is_neither_worked_with_nor_told_until_it_can()
    {
        _store.IsFull = true;
        var keeper = Start("kv.storage.restart-backoff-min=10ms");
        var news = _ring.With(_ring.Nodes[1].Renew(200));

        keeper.Tell(new RingNews("b:1", news.ToString()), TestActor);
        keeper.Tell(new RingDigest("b:1", news.Version), TestActor);

        Assert.Equal(_ring.ToString(), ExpectMsg<RingNews>().State);
        Assert.Equal(_ring.Version, _peers.Ring.Version);
        _store.IsFull = false;
        AwaitCondition(() => _peers.Ring.Version == news.Version);
    }

    [Fact]
    public void Who_asks_by_another_ring_is_told_at_once_and_once_for_many_requests()
    {
        var keeper = Start("kv.ring.ask-again-after=1h");
        _b.ExpectMsg<RingDigest>();

        for (var i = 0; i < 100; i++)
            keeper.Tell(new MetOtherRing(new Address("akka.tcp", "kv", "b", 1)), TestActor);
        keeper.Tell(new MetOtherRing(new Address("akka", "kv")), TestActor);
        keeper.Tell(new RingDigest("b:1", 5), TestActor);

        ExpectMsg<RingNews>();
        Assert.Equal(_ring.ToString(), _b.ExpectMsg<RingNews>().State);
        _b.ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_former_life_of_this_node_that_others_know_comes_before_the_present_one()
    {
        var keeper = Start();

        keeper.Tell(new RingNews("b:1", First.With(First.Nodes[0].Renew(5_000)).ToString()), TestActor);

        var self = RingText.Read(ExpectMsg<RingNews>().State).Find("a:1")!;
        Assert.Equal((100, 5_001), (self.First, self.Incarnation));
        Assert.True(self.HasLostData);
    }

    [Fact]
    public void A_change_is_saved_before_it_is_answered_and_one_that_cannot_be_is_none()
    {
        var keeper = Start();

        keeper.Tell(new Renew(), TestActor);
        var version = ExpectMsg<RingChanged>().Version;
        Assert.Equal(version, RingText.Read(_store.Load()!).Version);
        Assert.Equal(version, _peers.Ring.Version);

        _store.IsFull = true;
        keeper.Tell(new Renew(), TestActor);
        Assert.Contains("No space left", ExpectMsg<Status.Failure>().Cause.Message);
        Assert.Equal(version, _peers.Ring.Version);
    }

    [Fact]
    public void A_change_is_announced_once_the_node_works_with_it()
    {
        var keeper = Start();
        Sys.EventStream.Subscribe(TestActor, typeof(RingChanged));

        keeper.Tell(new Renew(), CreateTestProbe());

        Assert.Equal(ExpectMsg<RingChanged>().Version, _peers.Ring.Version);
    }

    [Fact]
    public void The_last_member_adopts_its_configured_copies_without_hearing_from_a_peer()
    {
        var keeper = Start();
        var identified = _ring.With(new RingHeader(RingLevel.Identified, 7, RingCopies.Of(2)));
        keeper.Tell(new RingNews("b:1", identified.ToString()) { Level = 1 }, TestActor);
        keeper.Tell(new OwnData(() => false, () => { }, true), TestActor);

        keeper.Tell(new Together([new DeclareDead("b:1"), new DeclareDead("c:1")]), TestActor);

        ExpectMsg<RingChanged>();
        AwaitAssert(() => Assert.Equal(RingCopies.All, RingText.Read(_store.Load()!).Header.Copies!.Wanted));
    }

    [Fact]
    public void A_ring_that_began_with_others_changes_nothing_and_the_warning_says_what_to_do()
    {
        var keeper = Start();
        var foreign = new RingNews("b:1", RingState.Of("a:1", "b:1").ToString());

        EventFilter.Warning(contains: "b:1 belongs to another ring").ExpectOne(() =>
        {
            keeper.Tell(foreign, TestActor);
            keeper.Tell(foreign, TestActor);
            keeper.Tell(new RingDigest("b:1", 5), TestActor);
            ExpectMsg<RingNews>();
        });

        Assert.Equal(_ring.Version, _peers.Ring.Version);
    }

    [Fact]
    public void Who_has_another_ring_is_told_this_one_and_nobody_answers_an_answer()
    {
        var keeper = Start();
        var foreign = RingState.Of("a:1", "b:1").ToString();

        keeper.Tell(new RingNews("b:1", foreign, IsAnswer: true), TestActor);
        keeper.Tell(new RingNews("b:1", foreign), TestActor);

        Assert.Equal(new RingNews("a:1", _ring.ToString(), IsAnswer: true) { Level = 1 }, ExpectMsg<RingNews>());
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_node_most_of_whose_ring_has_another_one_is_set_apart_until_one_of_them_is_back()
    {
        var keeper = Start();
        var foreign = RingState.Of("b:1", "c:1").ToString();

        EventFilter.Error(contains: "b:1, c:1, most of this node's ring, have another ring").ExpectOne(() =>
        {
            keeper.Tell(new RingNews("b:1", foreign), TestActor);
            keeper.Tell(new RingNews("c:1", foreign), TestActor);
            keeper.Tell(new RingNews("c:1", foreign), TestActor);
        });
        Assert.NotNull(_node.Status.Reason);
        EventFilter.Info(contains: "shares its ring again")
            .ExpectOne(() => keeper.Tell(new RingDigest("c:1", _ring.Version), TestActor));

        Assert.Null(_node.Status.Reason);
    }

    [Fact]
    public void What_cannot_be_read_changes_nothing()
    {
        var keeper = Start();

        EventFilter.Warning(contains: "what b:1 says of the ring cannot be read")
            .ExpectOne(() => keeper.Tell(new RingNews("b:1", "nonsense"), TestActor));
    }

    private IActorRef Start(params string[] assignments)
    {
        var settings = NodeSettings.Read(ConfigLayers.Load([], assignments));
        return new RingStartup(_store, _ring, "a:1").Start(
            _node, settings.RingKeeping, ["a:1", "b:1", "c:1"], _peers,
            new RingGrace(own: null),
            new RequestDefaults(RingCopies.All, settings.Replication.AskAgainAfter), settings.Storage.NewBackoff());
    }
}
