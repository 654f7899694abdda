using KvMessages;
using KvNode.Ballots;
using KvNode.Replica.Partitions;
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

    [Theory]
    [InlineData("lost")]
    [InlineData("restarted")]
    public void A_slow_coordinator_is_left_alone_until_its_node_is_gone(string fate)
    {
        var coordinator = Stage.Peers.FindOther("b:1")!;
        Claim(Version.Of(5, 0, coordinator.Member.Ordinal), TimeSpan.FromHours(1));
        Start(isWhole: true);
        // One for each poll, so many times close-after has passed.
        ReceiveN(15);
        Assert.False(Stage.ProbeOf("a:1").HasMessages);

        if (fate == "lost")
            coordinator.Lost("connection refused");
        else
            coordinator.Restored();

        Stage.ProbeOf("a:1").ExpectMsg<PrepareReplica>();
    }

    [Fact]
    public void A_promise_is_closed_after_the_deadline_of_its_ballot()
    {
        Claim(V(5), Moment);

        Start(isWhole: true);

        Answer<PrepareReplica>();
    }

    [Fact]
    public void A_slow_commit_of_the_closing_entry_starts_no_ballot()
    {
        Claim(V(5), TimeSpan.Zero);
        Ballots.Claims.BeginEnding(Value(5));

        Start(isWhole: true);

        ReceiveN(15);
        Assert.False(Stage.ProbeOf("a:1").HasMessages);
    }

    private void Claim(Version ballot, TimeSpan timeLeft)
    {
        var deadline = Sys.Scheduler.MonotonicClock + timeLeft;
        Ballots.Claims.Begin(new PrepareReplica(Stage.Key, ballot, Version.None) { Deadline = deadline });
        Promises.Record([Entry.Promise(Stage.Key, ballot)], sequenceNr: 1);
    }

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
        var ballots = Ballots with { IsWhole = (_, _) => isWhole };
        var partition = TestActor;
        Sys.ActorOf(Props.Create(() => new PromiseCloser(ballots, partition)));
    }
}
