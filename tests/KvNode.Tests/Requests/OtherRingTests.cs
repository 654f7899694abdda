using Akka.TestKit;
using KvMessages;
using KvNode.Requests;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Requests;

/// <summary>The ring changes while a coordinator is at work.</summary>
public class OtherRingTests : ActorTest
{
    private static readonly Quorum TwoOfThree = new(2, 3);

    private readonly Stage _stage;

    public OtherRingTests() => _stage = new Stage(this);

    private static RingState Renewed => Stage.First.With(Stage.First.Nodes[1].Renew(100));

    /// <summary>With <c>d:1</c> in the place of <c>c:1</c>.</summary>
    private static RingState Moved => Stage.First.Moved(new TakeIn("d:1"), new TakeOut("c:1"));

    [Fact]
    public void A_replica_with_another_ring_is_asked_again_until_it_agrees_and_the_write_keeps_its_version()
    {
        _stage.Put(TwoOfThree);
        var replica = _stage.Replicas[0];
        var first = replica.ExpectMsg<WriteReplica>();
        Assert.Equal(Stage.First.Version, first.Ring);
        replica.Reply(OtherRing(5));
        Assert.Equal(first, replica.ExpectMsg<WriteReplica>());

        _stage.Peers.Follow(HashRing.Of(Renewed));
        replica.Reply(OtherRing(5));

        var last = replica.ExpectMsg<WriteReplica>();
        Assert.Equal(first with { Ring = Renewed.Version }, last);
        replica.Reply(new Journaled(last.Entry.Version));
        Journal(_stage.Replicas[1]);
        Assert.Equal(first.Entry.Version, _stage.Client.ExpectMsg<Written>().Version);
    }

    /// <summary>A request that was open twice made its peer's list of them a circle.</summary>
    [Fact]
    public void An_answer_of_another_ring_that_arrives_twice_has_the_replica_asked_again_once()
    {
        using var timers = new HeldTimers(Sys);
        _stage.Put(TwoOfThree);
        var replica = _stage.Replicas[0];
        var first = replica.ExpectMsg<WriteReplica>();
        replica.Reply(OtherRing(5));
        replica.Reply(OtherRing(5));
        timers.Release();

        Assert.Equal(first, replica.ExpectMsg<WriteReplica>());
        replica.ExpectNoMsg(TimeSpan.FromMilliseconds(100));
        Assert.True(_stage.PeerAt(0).Lost("gone"));
    }

    /// <summary>If it kept doubling, the last pause would take minutes.</summary>
    [Fact]
    public void The_pause_for_a_replica_that_is_slow_to_save_the_ring_stops_growing()
    {
        _stage.Put(new Quorum(3, 3));
        var first = _stage.Replicas[1].ExpectMsg<WriteReplica>();

        for (var i = 0; i < 17; i++)
        {
            _stage.Replicas[1].Reply(new OtherRing(5, Stage.First.Id));
            Assert.Equal(first.Entry, _stage.Replicas[1].ExpectMsg<WriteReplica>().Entry);
        }
    }

    [Fact]
    public void A_replica_of_a_ring_that_began_with_others_has_failed_at_once()
    {
        _stage.Put(new Quorum(3, 3));
        _stage.Replicas[0].ExpectMsg<WriteReplica>();

        _stage.Replicas[0].Reply(new OtherRing(5, Id: 77));

        Assert.Contains("belongs to another ring", _stage.Client.ExpectMsg<NotEnoughReplicas>().Detail);
    }

    [Theory]
    [InlineData(0ul, "has a different version of the ring")]
    [InlineData(1ul, "belongs to another ring")]
    public void A_refused_hint_tells_a_member_that_knows_more_from_a_stranger(ulong strangeness, string reason)
    {
        var hint = new WriteReplica(Entry.Tombstone(Stage.Key, new Version(1))) { RingId = Stage.First.Id };
        ChildActorOf(
            ReplicaAsk.Props(new AskArguments(_stage.PeerAt(0), hint, 1, 0) { Ring = _stage.Replication.Ring }));
        _stage.Replicas[0].ExpectMsg<WriteReplica>();

        _stage.Replicas[0].Reply(new OtherRing(5, Stage.First.Id + strangeness) { Identity = 9 });

        Assert.Contains(reason, ExpectMsg<ReplicaAnswer>().Fault);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_the_catch_up_only_the_present_owners_are_asked_again(bool isFormerOwner)
    {
        var switched = Stage.First.Switched(new TakeIn("d:1"), new TakeOut("c:1"));
        var write = new WriteReplica(Entry.Tombstone(Stage.Key, new Version(1))) { Ring = switched.Version };
        var ask = new AskArguments(_stage.PeerAt(0), write, 1, 0)
        {
            Ring = HashRing.Of(switched),
            Replication = _stage.Replication,
            IsOfFormerOwner = isFormerOwner,
        }.After(OtherRing(Moved.Version));
        _stage.Peers.Follow(HashRing.Of(switched));
        Assert.Equal(switched.Version, ask.Renewed?.Ring);

        _stage.Peers.Follow(HashRing.Of(Moved));

        Assert.Equal(isFormerOwner ? null : Moved.Version, ask.Renewed?.Ring);
    }

    [Fact]
    public void A_write_whose_ring_has_other_members_by_now_goes_to_those_under_its_version()
    {
        _stage.Put(TwoOfThree);
        var former = new[] { "a:1", "b:1", "c:1" }.Select(_stage.ProbeOf).ToList();
        var version = former[0].ExpectMsg<WriteReplica>().Entry.Version;
        former[0].Reply(new Journaled(version));
        former[2].ExpectMsg<WriteReplica>();
        _stage.Peers.Follow(HashRing.Of(Moved));
        former[1].ExpectMsg<WriteReplica>();

        former[1].Reply(OtherRing(Moved.Version));

        // What a:1 has answered by the former ring does not count.
        Assert.Equal(version, Journal(_stage.ProbeOf("d:1")));
        _stage.Client.ExpectNoMsg(TimeSpan.FromMilliseconds(50));
        Assert.Equal(version, Journal(_stage.ProbeOf("b:1")));
        Assert.Equal(new Written(version, 2, 3), _stage.Client.ExpectMsg<Written>());
    }

    [Fact]
    public void A_write_that_is_sent_again_to_other_members_must_be_held_by_them()
    {
        _stage.Put(TwoOfThree);
        Assert.False(_stage.ProbeOf("b:1").ExpectMsg<WriteReplica>().MustHold);
        _stage.Peers.Follow(HashRing.Of(Moved));

        _stage.ProbeOf("b:1").Reply(OtherRing(Moved.Version));

        Assert.True(_stage.ProbeOf("d:1").ExpectMsg<WriteReplica>().MustHold);
    }

    [Fact]
    public void A_write_that_former_replicas_may_hold_is_not_stamped_anew()
    {
        _stage.Put(TwoOfThree);
        var version = _stage.ProbeOf("a:1").ExpectMsg<WriteReplica>().Entry.Version;
        _stage.Peers.Follow(HashRing.Of(Moved));
        _stage.ProbeOf("b:1").ExpectMsg<WriteReplica>();
        _stage.ProbeOf("b:1").Reply(OtherRing(Moved.Version));

        foreach (var address in new[] { "b:1", "d:1" })
        {
            _stage.ProbeOf(address).ExpectMsg<WriteReplica>();
            _stage.ProbeOf(address).Reply(new Superseded(Version.Of(version.Milliseconds + 5, 0, 1)));
        }

        Assert.True(_stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);
    }

    [Fact]
    public void A_read_whose_ring_has_other_members_by_now_asks_those()
    {
        _stage.Get(new Quorum(3, 3));
        foreach (var address in new[] { "a:1", "b:1" })
        {
            _stage.ProbeOf(address).ExpectMsg<ReadReplica>();
            _stage.ProbeOf(address).Reply(new Held(null));
        }

        _stage.Peers.Follow(HashRing.Of(Moved));
        _stage.ProbeOf("c:1").ExpectMsg<ReadReplica>();
        _stage.ProbeOf("c:1").Reply(OtherRing(Moved.Version));

        foreach (var address in new[] { "a:1", "b:1", "d:1" })
        {
            Assert.Equal(Moved.Version, _stage.ProbeOf(address).ExpectMsg<ReadReplica>().Ring);
            _stage.ProbeOf(address).Reply(new Held(null));
        }

        Assert.Equal(new NotFound(3, 3), _stage.Client.ExpectMsg<NotFound>());
    }

    [Fact]
    public void A_ring_that_has_become_smaller_than_the_quorum_fails_a_request_with_the_reason()
    {
        _stage.Peers.Follow(HashRing.Of(Stage.First.Moved(new TakeOut("c:1"))));

        _stage.Put(new Quorum(3, 3));
        Assert.Contains("the ring now has fewer nodes", _stage.Client.ExpectMsg<NotEnoughReplicas>().Detail);
        _stage.Get(new Quorum(3, 3));
        Assert.Contains("the ring now has fewer nodes", _stage.Client.ExpectMsg<NotEnoughReplicas>().Detail);
    }

    private static OtherRing OtherRing(ulong version) => new(version, Stage.First.Id);

    private static Version Journal(TestProbe replica)
    {
        var version = replica.ExpectMsg<WriteReplica>().Entry.Version;
        replica.Reply(new Journaled(version));
        return version;
    }

    public sealed class InBatch : OtherRingTests, IInBatch;
}
