using KvMessages;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Journaling;

public sealed class WriteOrderTests : PartitionTest
{
    private readonly WriteOrder _order = new();

    [Theory]
    [InlineData(4, false)]
    [InlineData(5, true)]
    [InlineData(6, true)]
    public void A_version_must_not_fall(int version, bool expected)
    {
        Append(Value(5));

        Assert.Equal(expected, Append(Value(version)));
    }

    [Fact]
    public void Any_version_may_follow_a_purge_or_a_refusal_and_replace_a_damaged_row()
    {
        Append(Value(9));
        Assert.True(Append(Entry.Purge(Key, Value(9).Version)));
        Assert.True(Append(Value(8)));

        _order.Forget(Key);
        Assert.True(Append(Value(7)));

        Assert.True(_order.TryAppend(TestStore.Write(Value(6), TestActor) with { MayReplaceDamage = true }, out _));
        Assert.True(Append(Value(6)));
    }

    [Fact]
    public void Promises_and_other_keys_do_not_count()
    {
        Append(Entry.Promise(Key, Value(9).Version));
        Assert.True(Append(Value(5)));
        Assert.True(Append(Entry.Promise(Key, Value(4).Version)));
        Assert.All(
            Enumerable.Range(0, 5_000),
            number => Assert.True(Append(Entry.Tombstone(Key.Of($"k{number}"), new Version(9_000 - (ulong)number)))));
    }

    [Fact]
    public void The_journal_refuses_and_logs_a_write_that_would_undo_another()
    {
        Journal.Take(TestStore.Write(Value(5), TestActor));
        ExpectMsg<CommittedWrites>();

        EventFilter.Error(contains: "This is a bug")
            .ExpectOne(() => Journal.Take(TestStore.Write(Value(4), TestActor)));

        ExpectMsg<JournalRefusal>();
        Assert.Equal(Value(5), Read(Start()));
    }

    private bool Append(Entry entry) => _order.TryAppend(TestStore.Write(entry, TestActor), out _);
}
