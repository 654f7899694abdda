using Akka.Actor;
using KvMessages;
using KvMessages.Replica;
using KvNode.Ballots;
using KvNode.Membership;
using KvNode.Replica.Partitions;
using KvNode.Ring;
using KvNode.Tests.Requests;
using KvNode.Tests.Ring;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

public sealed class PromiseCloserTests : BallotTest
{
    private static readonly Promised Old = Holds(Value(3));

    [Fact]
    public void A_promise_that_its_coordinator_has_left_is_closed_by_a_lift()
    {
        Start(isWhole: true);
        Promise();

        var ballot = Answer<PrepareReplica>(Old, Old).Ballot;

        Assert.Equal(Value(3).Lift(ballot), Answer<WriteReplica>().Entry);
    }

    [Fact]
    public void A_promise_from_before_the_start_is_tried_until_it_is_closed()
    {
        Promise();
        Start(isWhole: true);
        var failed = new ReplicaFailed("no disk");

        var first = Answer<PrepareReplica>(failed, failed, failed).Ballot;

        Assert.True(Answer<PrepareReplica>().Ballot > first);
    }

    [Fact]
    public void A_node_that_no_longer_owns_the_key_drops_its_promise()
    {
        Stage.Peers.Follow(HashRing.Of(Conditional.Moved(new TakeIn("d:1"), new TakeOut("a:1"))));

        AssertDropped(isWhole: true);
    }

    [Fact]
    public void A_node_that_is_being_refilled_drops_its_promise() => AssertDropped(isWhole: false);

    private void AssertDropped(bool isWhole)
    {
        Start(isWhole);
        Promise();

        ExpectMsg<ServeWaiting>();

        Assert.Equal(0, Promises.Count);
        Assert.False(Stage.ProbeOf("b:1").HasMessages);
    }

    private void Promise() => Promises.Record([Entry.Promise(Stage.Key, V(5))], sequenceNr: 1);

    private void Start(bool isWhole)
    {
        var (node, partition) = (Node, TestActor);
        Func<int, IActorRef> partitions = _ => partition;
        Func<HashRing, int, bool> whole = (_, _) => isWhole;
        Sys.ActorOf(Props.Create(() => new PromiseCloser(node, partitions, whole)));
    }
}
