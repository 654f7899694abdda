using KvMessages;
using KvNode.Ballots;
using KvNode.Peers;
using KvNode.Requests;
using KvNode.Tests.Ring;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

public class RunningBallotsTests : BallotTest
{
    private static readonly Promised Empty = Holds(null);
    private static readonly Journaled Taken = new(V(1));
    private static readonly ReplicaFailed Down = new("no disk");

    [Fact]
    public void A_write_takes_two_rounds_has_its_ballot_as_tag_and_leaves_hints_for_missed_replicas()
    {
        Watch(Put(Condition.Absent));

        var prepare = Answer<PrepareReplica>(Empty, Empty);
        var write = Answer<WriteReplica>(Taken, Taken, Down);

        Assert.Equal((prepare.Ballot, false), (write.Entry.Version, write.IsWriteBack));
        Assert.Equal(new Written(prepare.Ballot, 2, 3), Stage.Client.ExpectMsg<Written>());
        ExpectMsg<Akka.Actor.Terminated>();
        Assert.Equal(write.Entry, Assert.Single(Stage.Hints.Take()).Hint.Entry);
    }

    [Fact]
    public void A_condition_that_fails_on_the_own_copy_is_refused_by_a_read_without_a_ballot()
    {
        Stage.Peers.FindOther("c:1")!.Lost("connection refused");
        Put(Condition.Match(V(3)));

        foreach (var replica in new[] { "a:1", "b:1" })
        {
            Stage.ProbeOf(replica).ExpectMsg<ReadReplica>();
            Stage.ProbeOf(replica).Reply(new Held(Value(5).Lift(V(7))));
        }

        Assert.Equal(new ConditionFailed(V(5), 2, 3), Stage.Client.ExpectMsg<ConditionFailed>());
    }

    [Fact]
    public void A_lift_is_a_write_back_that_the_replicas_must_hold()
    {
        Put(Condition.Absent);
        Answer<PrepareReplica>(Holds(Value(5)), Empty);

        var lift = Answer<WriteReplica>(Taken, Taken);

        Assert.Equal((true, true, V(5)), (lift.IsWriteBack, lift.MustHold, lift.Entry.Tag));
        Assert.Equal(V(5), Stage.Client.ExpectMsg<ConditionFailed>().Tag);
    }

    [Fact]
    public void After_a_conflict_the_next_ballot_is_higher_and_asks_for_the_attempt()
    {
        Put(Condition.Absent);
        var first = Answer<PrepareReplica>(Empty, Empty).Ballot;
        var other = Version.Of(first.Milliseconds + 1000, 0, 1);
        Answer<WriteReplica>(Taken, new Superseded(other), new Superseded(other));

        var built = new Promised(Entry.Tombstone(Stage.Key, other), [first], MayHaveForgotten: false);
        var second = Answer<PrepareReplica>(built, built);

        Assert.True(second.Ballot > other);
        Assert.Equal(first, second.Attempt);
        Assert.Equal(first, Stage.Client.ExpectMsg<Written>().Version);
    }

    [Fact]
    public void A_failure_has_an_unknown_outcome_only_once_the_entry_was_sent()
    {
        Put(Condition.Absent);
        Answer<PrepareReplica>(Down, Down);
        Assert.False(Stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);

        Put(Condition.Absent);
        Answer<PrepareReplica>(Empty, Empty);
        Answer<WriteReplica>(Down, Down);
        var failure = Stage.Client.ExpectMsg<NotEnoughReplicas>();
        Assert.True(failure.OutcomeUnknown);
        Assert.Contains("no disk", failure.Detail);
    }

    [Fact]
    public void No_promise_is_asked_for_while_a_majority_is_known_to_be_down()
    {
        foreach (var address in new[] { "b:1", "c:1" })
            Stage.Peers.FindOther(address)!.Lost("connection refused");

        Put(Condition.Absent);

        Assert.Contains("b:1: connection refused", Stage.Client.ExpectMsg<NotEnoughReplicas>().Detail);
        Assert.False(Stage.ProbeOf("a:1").HasMessages);
    }

    [Fact]
    public void Requests_for_one_key_take_turns_and_one_that_never_gets_its_turn_is_not_applied()
    {
        Put(Condition.Absent);
        Answer<PrepareReplica>(Empty, Empty);
        Answer<WriteReplica>();
        Put(Condition.Absent, Moment);
        Assert.False(Stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);
        Put(Condition.Absent);
        AwaitCondition(() => Ballots.Queues.Arrivals == 3);

        foreach (var replica in Stage.Replicas)
            replica.Reply(Taken);

        Stage.Client.ExpectMsg<Written>();
        // It has come after the write was sent, and the key may have changed again before that.
        Answer<PrepareReplica>();
    }

    [Fact]
    public void Requests_that_were_queued_before_a_write_are_refused_by_its_result()
    {
        Put(Condition.Absent);
        Answer<PrepareReplica>();
        Put(Condition.Absent);
        Put(Condition.Absent);
        AwaitCondition(() => Ballots.Queues.Arrivals == 3);
        foreach (var replica in Stage.Replicas)
            replica.Reply(Empty);

        Answer<WriteReplica>(Taken, Taken);

        var tag = Stage.Client.ExpectMsg<Written>().Version;
        Assert.All(Stage.Client.ReceiveN(2), reply => Assert.Equal(new ConditionFailed(tag, 2, 3), reply));
    }

    [Fact]
    public void A_ballot_waits_while_that_of_another_node_is_open_here()
    {
        var other = Version.Of(5, 0, node: 1);
        Promises.Record([Entry.Promise(Stage.Key, other)], 1);
        Put(Condition.Absent);
        Stage.Replicas[0].ExpectNoMsg(Moment);

        Promises.Record([Entry.Tombstone(Stage.Key, other)], 2);

        Answer<PrepareReplica>();
    }

    [Fact]
    public void A_write_waits_only_briefly_for_the_ballot_of_another_node_and_then_distrusts_its_copy()
    {
        Ballots = Ballots with { Settings = Ballots.Settings with { Patience = Moment } };
        Promises.Record([Entry.Promise(Stage.Key, Version.Of(5, 0, node: 1))], 1);

        Put(Condition.Absent);

        Stage.ProbeOf("a:1").ExpectMsg<ReadReplica>();
    }

    [Fact]
    public void Promises_from_before_a_node_lost_its_data_do_not_count_after_it()
    {
        Put(Condition.Absent);
        var first = Answer<PrepareReplica>(Empty);
        var emptied = Conditional.Started().With(Conditional.Started().Nodes[1].Renew(200));
        Stage.Peers.Follow(HashRing.Of(emptied));

        Stage.Replicas[1].Reply(FencedAsker.Overtaken);

        var second = Answer<PrepareReplica>(null, null, Empty);
        Assert.True(second.Ballot > first.Ballot);
        Assert.Equal(emptied.Version, second.Ring);
        Stage.Replicas[0].ExpectNoMsg(Moment);
    }

    [Fact]
    public void The_first_conditional_write_waits_until_the_ring_has_its_level()
    {
        Stage.Peers.Follow(HashRing.Of(Stage.First.Identified()));
        Ballots = Ballots with { Settings = Ballots.Settings with { Patience = TimeSpan.FromMilliseconds(1) } };
        Put(Condition.Absent);

        Gossiper.ExpectMsg<RaiseLevel>();
        Gossiper.Reply(new LevelRefused("c:1 was not heard"));
        Gossiper.ExpectMsg<RaiseLevel>();
        Assert.False(Stage.Replicas[0].HasMessages);
        Stage.Peers.Follow(HashRing.Of(Conditional));
        Gossiper.Reply(new LevelReached());

        Assert.Equal(Conditional.Version, Answer<PrepareReplica>().Ring);
    }

    [Fact]
    public void A_plain_write_that_a_ballot_has_built_on_is_finished_under_its_first_version()
    {
        Action<UnfinishedWrite> finish = write => Sys.ActorOf(
            SingleCoordinator.Props(new RunningBallots(write.Request, write.ReplyTo, Ballots) { Unfinished = write }));
        var delete = new DeleteEntity(Stage.Key, new Quorum(2, 3), Stage.Deadline);
        Sys.ActorOf(SingleCoordinator.Props(new RunningWrite(delete, Stage.Client.Ref, Stage.Replication, finish)));
        var sent = Answer<WriteReplica>().Entry;
        var lifted = sent.Lift(new Version(sent.Version.Value + 1));
        foreach (var replica in Stage.Replicas[..2])
            replica.Reply(new Superseded(lifted.Version, MayHaveBeenShown: true) { IsPromised = true });

        var promise = new Promised(lifted, [lifted.Version], MayHaveForgotten: false);
        Assert.Equal(sent.Version, Answer<PrepareReplica>(promise, promise).Attempt);

        Assert.Equal(sent.Version, Stage.Client.ExpectMsg<Written>().Version);
    }

    [Fact]
    public void A_node_without_a_copy_does_not_take_the_key_for_absent()
    {
        Stage.Peers.Follow(HashRing.Of(Conditional.Moved(new TakeIn("d:1"), new TakeOut("a:1"))));
        Stage.Peers.FindOther("d:1")!.Lost("connection refused");
        Put(Condition.Absent);

        foreach (var replica in new[] { "b:1", "c:1" })
        {
            Stage.ProbeOf(replica).ExpectMsg<ReadReplica>();
            Stage.ProbeOf(replica).Reply(new Held(Value(5)));
        }

        Assert.Equal(V(5), Stage.Client.ExpectMsg<ConditionFailed>().Tag);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(long.MaxValue - 1)]
    public void Queued_increments_share_one_entry_which_keeps_the_expiry(long? expiresAt)
    {
        Begin(Add(1) with { TimeToLive = 1000 });
        Answer<PrepareReplica>();
        Begin(Add(2));
        AwaitCondition(() => Ballots.Queues.Arrivals == 2);
        foreach (var replica in Stage.Replicas)
            replica.Reply(Holds(Text("5", expiresAt: expiresAt)));

        var entry = Answer<WriteReplica>(Taken, Taken).Entry;

        Assert.Equal(Text("8", expiresAt: expiresAt).Restamp(entry.Version), entry);
        var first = new Added(6, null, 2, 3) { ExpiresAt = expiresAt };
        Assert.Equal(
            [first, first with { Value = 8, Tag = entry.Tag }],
            Stage.Client.ReceiveN(2).Cast<Added>().OrderBy(added => added.Value));
    }

    [Fact]
    public void The_members_of_a_stopped_leader_are_not_added_again()
    {
        var leader = Begin(Add(1));
        Answer<PrepareReplica>();
        Begin(Add(2));
        AwaitCondition(() => Ballots.Queues.Arrivals == 2);
        foreach (var replica in Stage.Replicas)
            replica.Reply(Empty);
        Answer<WriteReplica>();

        Sys.Stop(leader);

        Assert.True(Stage.Client.ExpectMsg<NotEnoughReplicas>().OutcomeUnknown);
        Assert.False(Stage.Replicas[0].HasMessages);
    }

    public sealed class InBatch : RunningBallotsTests, IInBatch;
}
