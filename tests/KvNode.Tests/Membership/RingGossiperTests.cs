using KvMessages.Peer;
using KvNode.Peers;

namespace KvNode.Tests.Membership;

public sealed class RingGossiperTests : GossiperTest
{
    [Fact]
    public void At_the_start_all_others_hear_the_rings_version()
    {
        Start();

        Assert.Equal(new RingDigest("a:1", Initial.Version), B.ExpectMsg<RingDigest>());
        Assert.Equal(new RingDigest("a:1", Initial.Version), C.ExpectMsg<RingDigest>());
    }

    [Fact]
    public void Gossip_goes_to_each_peer_in_turn()
    {
        Start("kv.ring.gossip-interval=10ms");

        for (var i = 0; i < 5; i++)
        {
            B.ExpectMsg<RingDigest>();
            C.ExpectMsg<RingDigest>();
        }
    }

    [Fact]
    public void Only_a_peer_with_another_version_is_sent_the_ring()
    {
        var gossiper = Start();

        gossiper.Tell(new RingDigest("b:1", Initial.Version), TestActor);
        gossiper.Tell(new RingDigest("b:1", 5), TestActor);

        Assert.Equal(new RingNews("a:1", Initial.ToString()), ExpectMsg<RingNews>());
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void News_is_saved_used_and_passed_on()
    {
        var gossiper = Start();
        var news = new TakeIn("d:1").ApplyTo(Initial, Initial.Nodes[1], now: 5);

        gossiper.Tell(new RingNews("b:1", news.ToString()), TestActor);

        AwaitCondition(() => Peers.Ring.Version == news.Version);
        Assert.Equal(news.ToString(), Store.Load());
        Assert.Equal(["b:1", "c:1", "d:1"], Peers.Others.Select(peer => peer.Member.Address));
        Assert.Equal(news.ToString(), ((RingNews)C.FishForMessage(message => message is RingNews)).State);
        // Who has sent it knows all of it.
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_node_whose_join_is_cancelled_hears_of_that()
    {
        var gossiper = Start("kv.ring.gossip-interval=1h");
        var inviting = new TakeIn("d:1").ApplyTo(Initial, Initial.Nodes[1], now: 5);
        var cancelled = new CancelMove().ApplyTo(inviting, Initial.Nodes[1], now: 6);

        gossiper.Tell(new RingNews("b:1", inviting.ToString()), TestActor);
        gossiper.Tell(new RingNews("b:1", cancelled.ToString()), TestActor);

        Joiner.FishForMessage(message => message is RingNews news && news.State == cancelled.ToString());
    }

    [Fact]
    public void A_restart_of_the_actor_forgets_no_saved_change()
    {
        var gossiper = Start();
        gossiper.Tell(new Renew(), TestActor);
        ExpectMsg<RingChanged>();
        var saved = Store.Load();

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
        Store.IsFull = true;
        var gossiper = Start("kv.storage.restart-backoff-min=10ms");
        var news = Initial.With(Initial.Nodes[1].Renew(200));

        gossiper.Tell(new RingNews("b:1", news.ToString()), TestActor);
        gossiper.Tell(new RingDigest("b:1", news.Version), TestActor);

        Assert.Equal(Initial.ToString(), ExpectMsg<RingNews>().State);
        Assert.Equal(Initial.Version, Peers.Ring.Version);
        Store.IsFull = false;
        AwaitCondition(() => Peers.Ring.Version == news.Version);
    }

    [Fact]
    public void Many_requests_with_another_ring_version_get_one_immediate_update()
    {
        var gossiper = Start("kv.ring.ask-again-after=1h", "kv.ring.gossip-interval=1h");
        B.ExpectMsg<RingDigest>();

        for (var i = 0; i < 100; i++)
            gossiper.Tell(new MetOtherRing(new Address("akka.tcp", "kv", "b", 1)), TestActor);
        gossiper.Tell(new MetOtherRing(new Address("akka", "kv")), TestActor);
        gossiper.Tell(new RingDigest("b:1", 5), TestActor);

        ExpectMsg<RingNews>();
        Assert.Equal(Initial.ToString(), B.ExpectMsg<RingNews>().State);
        B.ExpectNoMsg(TimeSpan.FromMilliseconds(50));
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
        Assert.Equal(version, RingText.Read(Store.Load()!).Version);
        Assert.Equal(version, Peers.Ring.Version);

        Store.IsFull = true;
        gossiper.Tell(new Renew(), TestActor);
        Assert.Contains("No space left", ExpectMsg<Status.Failure>().Cause.Message);
        Assert.Equal(version, Peers.Ring.Version);
    }

    [Fact]
    public void A_change_is_announced_once_the_node_works_with_it()
    {
        var gossiper = Start();
        Sys.EventStream.Subscribe(TestActor, typeof(RingChanged));

        gossiper.Tell(new Renew(), CreateTestProbe());

        Assert.Equal(ExpectMsg<RingChanged>().Version, Peers.Ring.Version);
    }

    [Fact]
    public void The_last_member_adopts_its_configured_copies_without_hearing_from_a_peer()
    {
        var gossiper = Start();
        var identified = Initial.With(new RingHeader(RingLevel.Identified, 7, RingCopies.Of(2)));
        gossiper.Tell(new RingNews("b:1", identified.ToString()), TestActor);
        gossiper.Tell(new OwnData(() => false, _ => { }), TestActor);

        gossiper.Tell(new Together([new DeclareDead("b:1"), new DeclareDead("c:1")]), TestActor);

        ExpectMsg<RingChanged>();
        AwaitAssert(() => Assert.Equal(RingCopies.All, RingText.Read(Store.Load()!).Header.Copies!.Wanted));
    }

    [Fact]
    public void An_unreadable_ring_changes_nothing()
    {
        var gossiper = Start();

        EventFilter.Warning(contains: "the ring sent by b:1 cannot be read")
            .ExpectOne(() => gossiper.Tell(new RingNews("b:1", "nonsense"), TestActor));
    }
}
