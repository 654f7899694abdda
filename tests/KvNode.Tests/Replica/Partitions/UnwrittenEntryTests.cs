using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>Entries that the journal refuses or drops.</summary>
public sealed class UnwrittenEntryTests : PartitionTest
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(2);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_earlier_write_of_the_key_still_holds_back_an_older_one(bool isDropped)
    {
        var journal = CreateTestProbe();
        var replica = Start(journal.Ref);
        replica.Tell(new WriteReplica(Value(5)), TestActor);
        replica.Tell(new WriteReplica(Value(6)), CreateTestProbe().Ref);
        var (earlier, later) = (journal.ExpectMsg<JournalWrite>(), journal.ExpectMsg<JournalWrite>());

        replica.Tell(isDropped ? new DroppedWrite(later) : new JournalRefusal(later, "full"), journal.Ref);
        replica.Tell(new WriteReplica(Value(4)), TestActor);
        Assert.Null(Read(replica));
        Journal.Take(earlier);

        ExpectMsg<Journaled>();
        Assert.Equal(Value(5).Version, ExpectMsg<Superseded>().Version);
    }

    [Fact]
    public void A_write_that_is_late_at_the_journal_is_counted_and_neither_stored_nor_answered()
    {
        var journal = CreateTestProbe();
        var replica = Start(journal.Ref);
        replica.Tell(new WriteReplica(Value(5)) { Deadline = Deadline }, TestActor);
        var write = journal.ExpectMsg<JournalWrite>();
        Time.MonotonicClock = Deadline;

        Journal.Take(write);

        AwaitCondition(() => Late.Dropped == 1);
        Assert.Null(Read(replica));
    }

    [Fact]
    public void A_promise_may_be_dropped_but_not_the_entry_that_closes_it()
    {
        var journal = CreateTestProbe();
        var replica = Start(journal.Ref);

        replica.Tell(new PrepareReplica(Key, Value(5).Version, Version.None) { Deadline = Deadline }, TestActor);
        var promise = journal.ExpectMsg<JournalWrite>();
        Journal.Take(promise);
        ExpectMsg<Promised>();
        replica.Tell(new WriteReplica(Value(5)) { Deadline = Deadline }, TestActor);

        Assert.Equal((Deadline, TimeSpan.MaxValue), (promise.Deadline, journal.ExpectMsg<JournalWrite>().Deadline));
    }
}
