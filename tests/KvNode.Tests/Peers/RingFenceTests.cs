using Akka.TestKit;
using KvMessages;
using KvMessages.Repair;
using KvNode.Peers;
using KvNode.Replica;
using KvNode.Tests.Ring;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Peers;

public sealed class RingFenceTests : ActorTest
{
    private static readonly ReadReplica Read = new(Key.Of("k"));

    [Theory]
    [InlineData(0, false)]
    [InlineData(5, true)]
    public void Only_a_request_for_another_ring_is_refused_and_reported_to_the_gossiper(ulong ring, bool isTurnedAway)
    {
        var (asker, gossiper) = (CreateTestProbe(), CreateTestProbe());
        var fence = Fence(gossiper.Ref, _ => false);

        fence.Tell(Read with { Ring = ring }, asker.Ref);
        fence.Tell(Read with { Ring = Stage.First.Version }, asker.Ref);

        if (!isTurnedAway)
            ExpectMsgFrom(asker.Ref, Read);
        ExpectMsgFrom(asker.Ref, Read with { Ring = Stage.First.Version });
        if (isTurnedAway)
        {
            Assert.Equal(new OtherRing(Stage.First.Version, Stage.First.Id), asker.ExpectMsg<OtherRing>());
            Assert.Equal(asker.Ref.Path.Address, gossiper.ExpectMsg<MetOtherRing>().Address);
        }

        asker.ExpectNoMsg(TimeSpan.FromMilliseconds(20));
    }

    [Fact]
    public void A_poll_tells_the_node_for_a_second_that_the_follower_of_a_prefix_is_behind()
    {
        var (time, stage) = (new FakeTimeProvider(), new Stage(this).Peers);
        var peers = new PeerTable(stage.Ring, stage.Self.Member, member => stage[member]) { FollowerLag = new(time) };
        var fence = new RingFence(peers, TestActor, _ => false, _ => TestActor) { Refusal = (_, _) => null };
        var poll = new ReadChanges(ChangeFilter.Of(), default);

        fence.Tell(poll, TestActor);
        Assert.False(peers.FollowerLag.IsBehind([Key.Of("b"), Key.Of("a/1")]));
        fence.Tell(poll with { LaggingPrefix = KeyPrefix.Of("a/") }, TestActor);
        Assert.True(peers.FollowerLag.IsBehind([Key.Of("b"), Key.Of("a/1")]));
        Assert.False(peers.FollowerLag.IsBehind([Key.Of("b")]));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(peers.FollowerLag.IsBehind([Key.Of("b"), Key.Of("a/1")]));
    }

    [Fact]
    public void A_hint_is_taken_from_any_version_of_the_own_ring_and_from_no_other_ring()
    {
        var fence = Fence(CreateTestProbe().Ref, _ => false);
        var asker = CreateTestProbe();
        var hint = new WriteReplica(Entry.Tombstone(Read.Key, new Version(1)), IsWriteBack: true);

        fence.Tell(hint with { RingId = Stage.First.Id + 1 }, asker.Ref);
        fence.Tell(hint with { RingId = Stage.First.Id }, asker.Ref);

        Assert.Equal(Stage.First.Id, asker.ExpectMsg<OtherRing>().Id);
        Assert.Equal(Stage.First.Id, ExpectMsg<WriteReplica>().RingId);
    }

    [Fact]
    public void No_intent_or_hidden_key_gets_to_a_replica_until_the_ring_allows_transactions()
    {
        var asker = CreateTestProbe();
        var gossiper = CreateTestProbe();
        var peers = new Stage(this).Peers;
        var fence = new RingFence(peers, gossiper.Ref, _ => false, _ => TestActor) { Refusal = (_, _) => null };
        var version = new Version(1);
        var slot = HiddenKeys.Slot(0);
        var locked = Entry.Tombstone(Read.Key, version).WithIntent(new Intent(0, version, version));
        ReplicaRequest[] requests =
        [
            new WriteReplica(locked, IsWriteBack: true), new WriteReplica(Entry.Tombstone(slot, version)),
            new RepairReplica(locked, version), new PrepareReplica(slot, version, Version.None),
        ];

        foreach (var request in requests.SelectMany(one => new[] { one, one with { Ring = peers.Ring.Version } }))
        {
            fence.Tell(request, asker.Ref);
            Assert.Contains("does not allow transactions", asker.ExpectMsg<ReplicaFailed>().Reason);
            gossiper.ExpectMsg<MetIntent>();
        }

        peers.Follow(HashRing.Of(peers.Ring.State!.Identified().AtLeast(RingLevel.Transactions)));
        foreach (var request in requests)
        {
            fence.Tell(request, asker.Ref);
            Assert.Equal(request, ExpectMsg<ReplicaRequest>());
        }
    }

    [Fact]
    public void An_isolated_node_serves_itself_and_tells_peers_to_retry()
    {
        var gossiper = CreateTestProbe();
        var other = new FarAsker(CreateTestProbe());
        var isApart = true;
        var fence = Fence(gossiper.Ref, _ => isApart);
        var read = Read with { Ring = Stage.First.Version };

        fence.Tell(read, other);
        Assert.Equal(new OtherRing(Stage.First.Version, Stage.First.Id), other.Probe.ExpectMsg<OtherRing>());
        fence.Tell(Read, other);
        Assert.Contains("still starting", other.Probe.ExpectMsg<ReplicaFailed>().Reason);
        fence.Tell(read, TestActor);
        ExpectMsgFrom(TestActor, read);
        isApart = false;
        fence.Tell(read, other);
        ExpectMsgFrom(other, read);
        gossiper.ExpectNoMsg(TimeSpan.FromMilliseconds(20));
    }

    [Fact]
    public void Each_request_of_a_list_is_admitted_alone_and_the_admitted_ones_stay_together()
    {
        var (peers, asker, trees) = (new Stage(this).Peers, CreateTestProbe(), CreateTestProbe());
        var refilling = new ReplicaFailed("refilling");
        var fence = new RingFence(peers, ActorRefs.Nobody, _ => false, one => IsOf("tree", one) ? trees : TestActor)
        {
            Refusal = (_, request) => IsOf("lost", request) ? refilling : null,
            Replicas = TestActor,
        };

        fence.Tell(ListOf(asker, "a", "lost", "tree", "b"), ActorRefs.NoSender);

        Assert.Equal(["a", "b"], ExpectMsg<RequestList>().Items.Select(item => item.Request.Key.ToString()));
        Assert.True(IsOf("tree", trees.ExpectMsg<ReadReplica>()));
        asker.ExpectMsg(refilling);

        static bool IsOf(string key, ReplicaRequest request) => request.Key.ToString() == key;
    }

    [Fact]
    public void Each_answer_to_a_list_counts_once_and_only_in_the_ring_that_admitted_it()
    {
        var (peers, asker) = (new Stage(this).Peers, CreateTestProbe());
        var fence = new RingFence(peers, ActorRefs.Nobody, _ => false, _ => TestActor)
        {
            Refusal = (_, _) => null,
            Replicas = TestActor,
        };
        fence.Tell(ListOf(asker, "early", "late"), ActorRefs.NoSender);
        var items = ExpectMsg<RequestList>().Items;

        items[0].Asker.Tell(new Held(null));
        items[0].Asker.Tell(new Held(null));
        peers.Follow(HashRing.Of(Stage.First.Switched(new TakeIn("d:1"), new TakeOut("c:1"))));
        items[1].Asker.Tell(new Held(null));

        Assert.Equal([new Held(null), FencedAsker.Overtaken], asker.ReceiveN(2));
    }

    private static RequestList ListOf(IActorRef asker, params string[] keys) =>
        new([.. keys.Select(key => (new ReadReplica(Key.Of(key)) { Ring = Stage.First.Version }, asker))]);

    private RingFence Fence(IActorRef gossiper, Func<Address, bool> mustWait) =>
        new(new Stage(this).Peers, gossiper, mustWait, _ => TestActor) { Refusal = (_, _) => null };

    /// <summary>On another node.</summary>
    private sealed class FarAsker(TestProbe probe) : MinimalActorRef
    {
        public TestProbe Probe => probe;

        public override ActorPath Path { get; } = ActorPath.Parse("akka.tcp://kv@b:1/user/link");

        public override IActorRefProvider Provider => ((IInternalActorRef)probe.Ref).Provider;

        protected override void TellInternal(object message, IActorRef? sender) => probe.Ref.Tell(message, sender);
    }
}
