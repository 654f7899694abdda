using KvMessages;
using KvNode.Peers;
using KvNode.Requests;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Requests;

/// <summary>The ring has switched from <c>c:1</c> to <c>d:1</c>, which has not caught up yet.</summary>
public class KeyTransferTests : ActorTest
{
    private static readonly Entry Late = Entry.Put(Stage.Key, Version.Of(5, 0, 0), "late"u8.ToArray());

    private readonly Stage _stage;

    public KeyTransferTests()
    {
        _stage = new Stage(this);
        _stage.Peers.Follow(HashRing.Of(Stage.First.Switched(new TakeIn("d:1"), new TakeOut("c:1"))));
    }

    [Fact]
    public void What_only_a_former_replica_shows_reaches_a_new_quorum_before_the_request_does()
    {
        _stage.Put(new Quorum(2, 3));
        Answer<ReadReplica>("a:1", new Held(null));
        Answer<ReadReplica>("c:1", new Held(Late));

        Assert.Equal(Late, Answer<WriteReplica>("d:1", new Journaled(Late.Version)).Entry);
        _stage.ProbeOf("d:1").ExpectNoMsg(TimeSpan.FromMilliseconds(50));
        Assert.Equal(Late, Answer<WriteReplica>("a:1", new Journaled(Late.Version)).Entry);

        Assert.True(_stage.ProbeOf("d:1").ExpectMsg<WriteReplica>().Entry.Supersedes(Late));
    }

    [Fact]
    public void The_former_replicas_are_read_only_when_their_promises_are_closed()
    {
        _stage.Get(new Quorum(2, 3));

        Assert.True(_stage.ProbeOf("c:1").ExpectMsg<ReadReplica>().AwaitsPromise);
    }

    [Fact]
    public void Without_a_former_quorum_a_read_fails_and_says_why()
    {
        _stage.Get(new Quorum(2, 3));
        Answer<ReadReplica>("b:1", new ReplicaFailed("no disk"));
        Answer<ReadReplica>("c:1", new ReplicaFailed("no disk"));

        Assert.Contains("the key is moving", _stage.Client.ExpectMsg<NotEnoughReplicas>().Detail);
    }

    [Fact]
    public void A_request_that_ends_during_the_transfer_leaves_no_request_open()
    {
        var coordinator = _stage.Get(new Quorum(2, 3));
        _stage.ProbeOf("c:1").ExpectMsg<ReadReplica>();

        Sys.Stop(coordinator);

        AwaitAssert(() => Assert.Equal(0, _stage.Peers.FindOther("c:1")!.Condition.InFlight));
    }

    [Fact]
    public void After_a_ring_has_shrunk_the_default_quorum_of_its_former_size_is_read_too()
    {
        var five = RingState.Of("a:1", "b:1", "c:1", "d:1", "e:1");
        var ring = HashRing.Of(five.Switched(new TakeOut("d:1"), new TakeOut("e:1")));

        Assert.Equal([new(2, 3), new(3, 5)], FormerQuorums.Of(ring, 0, new Quorum(2, 3), _stage.Replication.Settings));
    }

    [Fact]
    public void Only_a_key_whose_replicas_have_changed_is_handed_over()
    {
        var ring = HashRing.Of(RingState.Of("a:1", "b:1", "c:1").Switched(new TakeIn("d:1")));
        var joiner = ring.Members.Single(member => member.Address == "d:1");

        var isKept = Enumerable.Range(0, Key.Partitions).ToLookup(
            partition => FormerQuorums.AreUnchanged(ring, partition, new Quorum(2, 2), _stage.Replication.Settings));

        Assert.NotEmpty(isKept[true]);
        Assert.All(isKept[true], partition => Assert.False(ring.Owners(partition, 2).Contains(joiner)));
        Assert.Contains(isKept[false], partition => ring.Owners(partition, 2).Contains(joiner));
    }

    [Fact]
    public void An_acknowledgement_of_a_write_from_before_the_switch_is_held_back()
    {
        new FencedAsker(TestActor, _stage.Peers, HashRing.Of(Stage.First)).Tell(new Journaled(Late.Version), TestActor);

        Assert.Equal(FencedAsker.Overtaken, ExpectMsg<ReplicaReply>());
    }

    private T Answer<T>(string node, ReplicaReply reply)
    {
        var request = _stage.ProbeOf(node).ExpectMsg<T>();
        _stage.ProbeOf(node).Reply(reply);
        return request;
    }

    public sealed class InBatch : KeyTransferTests, IInBatch;
}
