using Akka.TestKit;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Tests.Restore;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>The gossiper of <c>a:1</c> in a ring of three; the test plays the others.</summary>
public sealed class RingGossiperTests : ActorTest
{
    private static readonly RingState First = RingState.Of("a:1", "b:1", "c:1");

    private readonly MemoryRing _store = new();
    private readonly RingState _ring = First.With(First.Nodes[0].Renew(100));
    private readonly PeerTable _peers;
    private readonly NodeContext _node;
    private readonly TestProbe _b;
    private readonly TestProbe _c;
    private readonly TestProbe _joiner;

    public RingGossiperTests()
        : base(TestConfig.Local)
    {
        (_b, _c, _joiner) = (CreateTestProbe(), CreateTestProbe(), CreateTestProbe());
        var ring = HashRing.Of(_ring);
        _node = TestNode.In(Sys, new FakeRemoting(peer => peer switch
        {
            "b:1" => _b.Ref,
            "d:1" => _joiner.Ref,
            _ => _c.Ref,
        }));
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
    public void Gossip_goes_to_each_peer_in_turn()
    {
        Start("kv.ring.gossip-interval=10ms");

        for (var i = 0; i < 5; i++)
        {
            _b.ExpectMsg<RingDigest>();
            _c.ExpectMsg<RingDigest>();
        }
    }

    [Fact]
    public void Only_a_peer_with_another_version_is_sent_the_ring()
    {
        var gossiper = Start();

        gossiper.Tell(new RingDigest("b:1", _ring.Version), TestActor);
        gossiper.Tell(new RingDigest("b:1", 5), TestActor);

        Assert.Equal(new RingNews("a:1", _ring.ToString()) { Level = 1 }, ExpectMsg<RingNews>());
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void News_is_saved_used_and_passed_on()
    {
        var gossiper = Start();
        var news = new TakeIn("d:1").ApplyTo(_ring, _ring.Nodes[1], now: 5);

        gossiper.Tell(new RingNews("b:1", news.ToString()), TestActor);

        AwaitCondition(() => _peers.Ring.Version == news.Version);
        Assert.Equal(news.ToString(), _store.Load());
        Assert.Equal(["b:1", "c:1", "d:1"], _peers.Others.Select(peer => peer.Member.Address));
        Assert.Equal(news.ToString(), ((RingNews)_c.FishForMessage(message => message is RingNews)).State);
        // Who has sent it knows all of it.
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_node_whose_join_is_cancelled_hears_of_that()
    {
        var gossiper = Start("kv.ring.gossip-interval=1h");
        var inviting = new TakeIn("d:1").ApplyTo(_ring, _ring.Nodes[1], now: 5);
        var cancelled = new CancelMove().ApplyTo(inviting, _ring.Nodes[1], now: 6);

        gossiper.Tell(new RingNews("b:1", inviting.ToString()), TestActor);
        gossiper.Tell(new RingNews("b:1", cancelled.ToString()), TestActor);

        _joiner.FishForMessage(message => message is RingNews news && news.State == cancelled.ToString());
    }

    [Fact]
    public void A_restart_of_the_actor_forgets_no_saved_change()
    {
        var gossiper = Start();
        gossiper.Tell(new Renew(), TestActor);
        ExpectMsg<RingChanged>();
        var saved = _store.Load();

        ((IInternalActorRef)gossiper).Suspend();
        ((IInternalActorRef)gossiper).Restart(new InvalidOperationException("a bug"));
        gossiper.Tell(new RingDigest("b:1", 5), TestActor);

        Assert.Equal(saved, ExpectMsg<RingNews>().State);
    }

    [Fact]
    public void A_peer_with_an_older_ring_is_answered_and_undoes_nothing()
    {
        var gossiper = Start();

        gossiper.Tell(new RingNews("b:1", First.With(First.Nodes[1].Renew(200)).ToString()), TestActor);

        var merged = RingText.Read(ExpectMsg<RingNews>().State);
        Assert.Equal([100, 200, 0], merged.Nodes.Select(node => node.Incarnation));
    }

    /// <summary>Of two nodes that both cannot save each would tell the other what it knows, again and again.</summary>
    [Fact]
    public void An_answer_is_not_answered()
    {
        var gossiper = Start();

        gossiper.Tell(new RingNews("b:1", First.ToString(), IsAnswer: true), TestActor);
        gossiper.Tell(new RingNews("b:1", First.ToString()), TestActor);

        Assert.True(ExpectMsg<RingNews>().IsAnswer);
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_ring_is_neither_used_nor_gossiped_until_it_is_saved()
    {
        _store.IsFull = true;
        var gossiper = Start("kv.storage.restart-backoff-min=10ms");
        var news = _ring.With(_ring.Nodes[1].Renew(200));

        gossiper.Tell(new RingNews("b:1", news.ToString()), TestActor);
        gossiper.Tell(new RingDigest("b:1", news.Version), TestActor);

        Assert.Equal(_ring.ToString(), ExpectMsg<RingNews>().State);
        Assert.Equal(_ring.Version, _peers.Ring.Version);
        _store.IsFull = false;
        AwaitCondition(() => _peers.Ring.Version == news.Version);
    }

    [Fact]
    public void Many_requests_with_another_ring_version_get_one_immediate_update()
    {
        var gossiper = Start("kv.ring.ask-again-after=1h", "kv.ring.gossip-interval=1h");
        _b.ExpectMsg<RingDigest>();

        for (var i = 0; i < 100; i++)
            gossiper.Tell(new MetOtherRing(new Address("akka.tcp", "kv", "b", 1)), TestActor);
        gossiper.Tell(new MetOtherRing(new Address("akka", "kv")), TestActor);
        gossiper.Tell(new RingDigest("b:1", 5), TestActor);

        ExpectMsg<RingNews>();
        Assert.Equal(_ring.ToString(), _b.ExpectMsg<RingNews>().State);
        _b.ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void The_node_keeps_its_incarnation_above_any_that_its_peers_remember()
    {
        var gossiper = Start();

        gossiper.Tell(new RingNews("b:1", First.With(First.Nodes[0].Renew(5_000)).ToString()), TestActor);

        var self = RingText.Read(ExpectMsg<RingNews>().State).Find("a:1")!;
        Assert.Equal((100, 5_001), (self.First, self.Incarnation));
        Assert.True(self.HasLostData);
    }

    [Fact]
    public void A_change_is_saved_before_it_is_answered_and_fails_if_it_cannot_be_saved()
    {
        var gossiper = Start();

        gossiper.Tell(new Renew(), TestActor);
        var version = ExpectMsg<RingChanged>().Version;
        Assert.Equal(version, RingText.Read(_store.Load()!).Version);
        Assert.Equal(version, _peers.Ring.Version);

        _store.IsFull = true;
        gossiper.Tell(new Renew(), TestActor);
        Assert.Contains("No space left", ExpectMsg<Status.Failure>().Cause.Message);
        Assert.Equal(version, _peers.Ring.Version);
    }

    [Fact]
    public void A_change_is_announced_once_the_node_works_with_it()
    {
        var gossiper = Start();
        Sys.EventStream.Subscribe(TestActor, typeof(RingChanged));

        gossiper.Tell(new Renew(), CreateTestProbe());

        Assert.Equal(ExpectMsg<RingChanged>().Version, _peers.Ring.Version);
    }

    [Fact]
    public void The_last_member_adopts_its_configured_copies_without_hearing_from_a_peer()
    {
        var gossiper = Start();
        var identified = _ring.With(new RingHeader(RingLevel.Identified, 7, RingCopies.Of(2)));
        gossiper.Tell(new RingNews("b:1", identified.ToString()) { Level = 1 }, TestActor);
        gossiper.Tell(new OwnData(() => false, _ => { }, RingHeader.Supported), TestActor);

        gossiper.Tell(new Together([new DeclareDead("b:1"), new DeclareDead("c:1")]), TestActor);

        ExpectMsg<RingChanged>();
        AwaitAssert(() => Assert.Equal(RingCopies.All, RingText.Read(_store.Load()!).Header.Copies!.Wanted));
    }

    [Fact]
    public void A_ring_that_began_with_others_changes_nothing_and_the_warning_says_what_to_do()
    {
        var gossiper = Start();
        var foreign = new RingNews("b:1", RingState.Of("a:1", "b:1").ToString());

        EventFilter.Warning(contains: "b:1 belongs to another ring").ExpectOne(() =>
        {
            gossiper.Tell(foreign, TestActor);
            gossiper.Tell(foreign, TestActor);
            gossiper.Tell(new RingDigest("b:1", 5), TestActor);
            ExpectMsg<RingNews>();
        });

        Assert.Equal(_ring.Version, _peers.Ring.Version);
    }

    [Fact]
    public void A_peer_with_a_foreign_ring_is_sent_this_one_unless_it_is_answering()
    {
        var gossiper = Start();
        var foreign = RingState.Of("a:1", "b:1").ToString();

        gossiper.Tell(new RingNews("b:1", foreign, IsAnswer: true), TestActor);
        gossiper.Tell(new RingNews("b:1", foreign), TestActor);

        Assert.Equal(new RingNews("a:1", _ring.ToString(), IsAnswer: true) { Level = 1 }, ExpectMsg<RingNews>());
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_node_most_of_whose_ring_has_another_one_is_set_apart_until_one_of_them_is_back()
    {
        var gossiper = Start();
        var foreign = RingState.Of("b:1", "c:1").ToString();

        EventFilter.Error(contains: "most members of this node's ring (b:1, c:1) have a different ring").ExpectOne(() =>
        {
            gossiper.Tell(new RingNews("b:1", foreign), TestActor);
            gossiper.Tell(new RingNews("c:1", foreign), TestActor);
            gossiper.Tell(new RingNews("c:1", foreign), TestActor);
        });
        Assert.NotNull(_node.Status.Reason);
        EventFilter.Info(contains: "ring conflict resolved")
            .ExpectOne(() => gossiper.Tell(new RingDigest("c:1", _ring.Version), TestActor));

        Assert.Null(_node.Status.Reason);
    }

    [Fact]
    public void An_unreadable_ring_changes_nothing()
    {
        var gossiper = Start();

        EventFilter.Warning(contains: "the ring sent by b:1 cannot be read")
            .ExpectOne(() => gossiper.Tell(new RingNews("b:1", "nonsense"), TestActor));
    }

    [Fact]
    public void An_empty_founder_stops_waiting_for_an_identity_that_an_earlier_release_cannot_agree_on()
    {
        var gossiper = Start("kv.ring.found-together=on", "kv.ring.nodes=\"127.0.0.1:4053\"");
        gossiper.Tell(new RingDigest("b:1", _ring.Version) { Level = 1, DefaultFrom = 3 }, TestActor);
        gossiper.Tell(new RingDigest("c:1", Ring: 0), TestActor);
        ExpectMsg<RingNews>();
        Assert.Contains("has found no existing ring", _node.Status.Reason);

        gossiper.Tell(new RingDigest("c:1", _ring.Version), TestActor);

        AwaitAssert(() => Assert.Null(_node.Status.Reason));
    }

    private IActorRef Start(params string[] assignments)
    {
        var settings = NodeSettings.Read(ConfigLayers.Load([], assignments));
        return new RingStartup(_store, Restores.None, _ring, "a:1").Start(
            _node, settings.RingKeeping, ["a:1", "b:1", "c:1"], _peers,
            new RingGrace(own: null),
            new RequestDefaults(RingCopies.All, settings.Replication.AskAgainAfter), settings.Storage.NewBackoff());
    }
}
