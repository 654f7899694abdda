using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>The coordinators of amendments, and of writes that meet an intent.</summary>
public sealed class BlockedWriteTests : BallotTest
{
    private static readonly Promised HoldsIntent = Holds(ProbeResolver.WithIntent(Value(3)));
    private static readonly Journaled Taken = new(V(1));

    public BlockedWriteTests() => Stage.Replication.Intents = new ProbeResolver(TestActor);

    [Fact]
    public void A_write_closes_its_promises_and_gives_up_its_turn_before_it_waits_for_the_outcome()
    {
        Put(Condition.Absent);
        Answer<PrepareReplica>(HoldsIntent, HoldsIntent);
        Assert.Equal(HoldsIntent.Entry!.Intent, Answer<WriteReplica>(Taken, Taken, Taken).Entry.Intent);
        var waiting = ExpectMsg<PassedOn>();

        Put(Condition.Absent);
        Answer<PrepareReplica>();
        waiting.Answer(new Written(V(9), 2, 3));

        Assert.Equal(V(9), Stage.Client.ExpectMsg<Written>().Version);
    }

    [Fact]
    public void The_read_before_a_ballot_refuses_nothing_by_an_entry_with_an_intent()
    {
        Stage.Peers.FindOther("c:1")!.Lost("connection refused");
        Put(Condition.Match(V(5)));

        foreach (var replica in new[] { "a:1", "b:1" })
        {
            Stage.ProbeOf(replica).ExpectMsg<ReadReplica>();
            Stage.ProbeOf(replica).Reply(new Held(HoldsIntent.Entry));
        }

        Assert.Equal(Stage.Key, Assert.Single(ExpectMsg<PassedOn>().Keys));
        Assert.False(Stage.Client.HasMessages);
    }

    [Fact]
    public void An_amendment_is_a_lift_in_a_changed_form_which_the_replicas_must_hold()
    {
        Begin(new AmendEntity(Stage.Key, ProbeResolver.WithIntent) { Timeout = Stage.Deadline, IsStep = true });
        var ballot = Answer<PrepareReplica>(Holds(Value(3)), Holds(Value(3))).Ballot;

        var lift = Answer<WriteReplica>(Taken, Taken);

        Assert.Equal((true, ballot, V(3)), (lift.MustHold, lift.Entry.Version, lift.Entry.Tag));
        Assert.NotNull(lift.Entry.Intent);
        Assert.Same(lift.Entry, Stage.Client.ExpectMsg<Stored>().Entry);
    }
}
