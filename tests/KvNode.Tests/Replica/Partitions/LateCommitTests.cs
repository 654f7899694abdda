using KvMessages;
using KvMessages.Repair;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>Commits that time out, and so are refused, but reach the log all the same.</summary>
public sealed class LateCommitTests : PartitionTest
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly JournalFaults _faults;
    private readonly IActorRef _replica;

    public LateCommitTests()
        : base(FaultyJournal.Config)
    {
        _faults = JournalFaults.Of(Sys);
        _replica = Start();
        Assert.IsType<Journaled>(Write(_replica, Value(3)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_older_write_or_a_purge_does_not_replace_what_is_replayed_during_its_lookup(bool isPurge)
    {
        _faults.ReadsFail = true;
        _faults.TimeOutNextCommit(Landing.BeforeTheReplay);
        Assert.IsType<ReplicaFailed>(Write(_replica, Value(6)));
        using var lookup = new Barrier(2);
        State.AfterLookup = () =>
        {
            State.AfterLookup = null;
            lookup.SignalAndWait(Limit);
            lookup.SignalAndWait(Limit);
        };
        _replica.Tell(isPurge ? new PurgeReplica(Key, Value(3).Version) : new WriteReplica(Value(5)), TestActor);
        Assert.True(lookup.SignalAndWait(Limit));

        _faults.ReadsFail = false;
        // The events are the start's, the two writes, and the reopened log's first.
        AwaitCondition(() => State.Mark.SequenceNr == 4, Limit);
        Assert.True(lookup.SignalAndWait(Limit));

        Assert.Contains("reopened", ExpectMsg<ReplicaFailed>(Limit).Reason);
        Assert.Equal(Value(6), Read(_replica));
    }

    [Fact]
    public void A_version_is_not_read_while_its_replacement_may_still_land()
    {
        var replacement = Value(3).Restamp(Value(7).Version);
        _faults.TimeOutNextCommit(Landing.AfterTheReplay);

        _replica.Tell(new ReplaceReplica(replacement, Value(3).Version), CreateTestProbe().Ref);
        _replica.Tell(new ReadReplica(Key), TestActor);

        Assert.Equal(replacement, ExpectMsg<Held>(Limit).Entry);
    }

    [Fact]
    public void A_row_is_not_read_while_its_purge_may_still_land()
    {
        _faults.TimeOutNextCommit(Landing.AfterTheReplay);

        _replica.Tell(new PurgeReplica(Key, Value(3).Version), CreateTestProbe().Ref);
        _replica.Tell(new ReadReplica(Key), TestActor);

        Assert.Null(ExpectMsg<Held>(Limit).Entry);
    }

    [Fact]
    public void Late_requests_do_not_pile_up_behind_a_replacement_that_is_not_settled()
    {
        _faults.WritesFail = true;
        _replica.Tell(new ReplaceReplica(Value(3).Restamp(Value(7).Version), Value(3).Version), TestActor);
        _replica.Tell(new ReadReplica(Key), TestActor);
        _replica.Tell(new ReadReplica(Key) { Deadline = TimeSpan.FromSeconds(1) }, TestActor);
        _replica.Tell(new ReadReplica(Key.Of("other")), TestActor);
        ExpectMsg<Held>(Limit);
        Time.MonotonicClock = TimeSpan.FromSeconds(1);

        for (var i = 0; i < 10; i++)
            _replica.Tell(new ReadReplica(Key), TestActor);

        AwaitCondition(() => Late.Dropped == 1, Limit);
    }
}
