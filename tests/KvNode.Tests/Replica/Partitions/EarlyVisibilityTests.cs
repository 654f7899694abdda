using Akka.TestKit;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>The state has an entry before its partition has heard of the commit.</summary>
public sealed class EarlyVisibilityTests : PartitionTest
{
    private readonly TestProbe _journal;
    private readonly IActorRef _replica;

    public EarlyVisibilityTests()
    {
        _journal = CreateTestProbe();
        _replica = Start(_journal.Ref);
    }

    [Fact]
    public void A_write_is_not_called_unseen_while_its_write_back_shares_a_commit()
    {
        var earlier = Begin(new WriteReplica(Value(4)));
        var writeBack = Begin(new WriteReplica(Value(5), IsWriteBack: true));
        var later = Begin(new WriteReplica(Value(6)));
        _replica.Tell(new WriteReplica(Value(5)), TestActor);
        Assert.Null(Read(_replica));
        Commit(earlier, writeBack, later);

        _replica.Commit(earlier);

        Assert.True(ExpectMsg<Superseded>().MayHaveBeenShown);
    }

    [Fact]
    public void A_lift_that_a_read_confirms_early_is_reported_with_its_tag()
    {
        var lift = Begin(new WriteReplica(Value(5).Lift(V(7)), IsWriteBack: true) { MustHold = true });
        Commit(lift);
        ConfirmFromCache(V(7));
        _replica.Commit(lift);

        Assert.Equal([V(7)], PromiseFor(attempt: V(5)).ShownAs);
    }

    [Fact]
    public void A_refused_lift_that_is_replayed_and_confirmed_is_reported_with_its_tag()
    {
        var lift = Begin(new WriteReplica(Value(5).Lift(V(7)), IsWriteBack: true) { MustHold = true });
        _replica.Tell(new JournalRefusal(lift, "timed out"), _journal.Ref);
        Commit(lift);
        ConfirmFromCache(V(7));

        Assert.Equal([V(7)], PromiseFor(attempt: V(5)).ShownAs);
    }

    [Fact]
    public void A_refused_write_back_is_no_proof_that_the_entry_was_stored()
    {
        var writeBack = Begin(new WriteReplica(Value(5), IsWriteBack: true));
        _replica.Tell(new JournalRefusal(writeBack, "full"), _journal.Ref);
        Commit(Begin(new WriteReplica(Value(6))));

        Assert.True(Assert.IsType<Superseded>(Write(_replica, Value(5))).MayHaveBeenShown);
    }

    private static Version V(int milliseconds) => Value(milliseconds).Version;

    private JournalWrite Begin(ReplicaRequest request, IActorRef? asker = null)
    {
        _replica.Tell(request, asker ?? CreateTestProbe().Ref);
        return _journal.ExpectMsg<JournalWrite>();
    }

    /// <summary>Brings the entries to the state, and keeps the journal's answers from the partition.</summary>
    private void Commit(params JournalWrite[] writes)
    {
        var answers = CreateTestProbe();
        foreach (var write in writes)
        {
            Journal.Take(write with { Replica = answers.Ref });
            answers.ExpectMsg<CommittedWrites>();
        }
    }

    private void ConfirmFromCache(Version version)
    {
        State.Cached = version;
        _replica.Tell(new ReadReplica(Key) { Known = version }, TestActor);
        ExpectMsg<Confirmed>();
    }

    /// <summary>Overwrites the key first, so that the promise's own entry tells nothing of the attempt.</summary>
    private Promised PromiseFor(Version attempt)
    {
        Journal.Take(Begin(new WriteReplica(Value(8)), TestActor));
        ExpectMsg<Journaled>();
        Journal.Take(Begin(new PrepareReplica(Key, V(9), attempt), TestActor));
        return ExpectMsg<Promised>();
    }
}
