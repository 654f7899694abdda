using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Cache;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Buffered;

public sealed class BufferedStateTests
{
    private readonly MemoryTable _table = new();
    private readonly BufferedState _state;
    private long _event;

    private Action _duringFlush = () => { };

    public BufferedStateTests() => _state = TestState.Of(_table, syncJournal: () =>
    {
        _table.Writes.Enqueue("journal synced");
        _duringFlush();
    });

    [Fact]
    public void No_flush_succeeds_after_a_failed_sync()
    {
        Apply(Put("a", 1));
        _table.WriteFault = new SyncFailedException("I/O error");
        Assert.Throws<SyncFailedException>(() => _state.Flush());
        _table.WriteFault = null;

        Assert.Throws<SyncFailedException>(() => _state.Flush());
        Assert.Throws<SyncFailedException>(_state.Persist);
    }

    [Fact]
    public void A_flush_syncs_the_journal_raises_the_ceilings_and_writes_batches_in_the_order_of_keys()
    {
        Apply(Put("d", 4), Put("b", 2), Put("a", 1));
        Apply(Put("c", 3), Put("e", 5), Put("b", 6));

        Assert.Equal(2, _state.Flush());

        Assert.Equal(
            ["journal synced", "mark", "merge a b", "merge c d", "merge e", "mark", "sync"], _table.Writes);
        Assert.Equal(0, _state.Unflushed);
        Assert.Equal(Version.Of(6, 0, 0), _table.Marks.Single(mark => mark.Partition == Key.Of("b").Partition).Ceiling);
        Assert.All(_table.Marks, mark => Assert.Equal(FlushMark.TakenOver, mark.SequenceNr));
    }

    [Fact]
    public void A_flush_without_entries_writes_nothing()
    {
        Apply(Put("a", 1));
        _state.Flush();
        _table.Writes.Clear();

        Assert.Equal(1, _state.Flush());

        Assert.Empty(_table.Writes);
    }

    [Fact]
    public void Entries_of_a_failed_flush_stay_readable_and_are_written_before_newer_ones()
    {
        Apply(Put("a", 1), Put("b", 1));
        _table.WriteFault = new EntryTableException("the disk is full");
        Assert.Throws<EntryTableException>(() => _state.Flush());
        Apply(Put("a", 2));

        Assert.Equal(Put("a", 2), Find("a"));
        Assert.Equal(Put("b", 1), Find("b"));
        _table.WriteFault = null;
        Assert.Equal(2, _state.Flush());
        Assert.Equal(["merge a b", "merge a"], _table.Writes.Where(write => write.Contains("merge")));
        Assert.Equal([Put("a", 2), Put("b", 1)], _table.Rows);
    }

    [Fact]
    public void Whatever_a_table_throws_the_flush_says_that_the_table_has_failed()
    {
        Apply(Put("a", 1));
        _table.WriteFault = new InvalidOperationException("not foreseen");

        var failure = Assert.Throws<EntryTableException>(() => _state.Flush());

        Assert.Contains("not foreseen", failure.Message);
        Assert.NotNull(Find("a"));
    }

    [Fact]
    public void A_flush_is_due_at_half_the_limit_and_a_full_state_accepts_nothing_until_then()
    {
        Apply(Put("a", 1, size: 4_000));
        Assert.False(_state.IsFlushDue);
        Apply(Put("b", 1, size: 4_000));
        Assert.True(_state.IsFlushDue);
        Assert.False(_state.IsFull);
        Apply(Put("c", 1, size: 4_000));
        Assert.True(_state.IsFull);

        _state.Flush();

        Assert.False(_state.IsFlushDue);
        Assert.False(_state.IsFull);
    }

    [Fact]
    public void A_buffer_that_fills_up_while_the_other_is_flushed_makes_the_next_flush_due()
    {
        Apply(Put("a", 1, size: 6_000));
        _duringFlush = () => Apply(Put("b", 1, size: 12_000));

        _state.Flush();

        Assert.True(_state.IsFull);
        Assert.True(_state.IsFlushDue);
        _duringFlush = () => { };
        _state.Flush();
        Assert.False(_state.IsFull);
    }

    [Fact]
    public void A_key_that_is_written_again_and_again_makes_a_flush_due_since_the_journal_has_it_all()
    {
        for (var version = 1; !_state.IsFlushDue; version++)
        {
            Assert.True(version < 100, "no flush is due");
            Apply(Put("a", version, size: 100));
        }

        Assert.True(_state.Unflushed < 1_000, $"{_state.Unflushed} bytes");
    }

    [Fact]
    public void A_write_that_is_newer_than_all_rows_of_its_partition_needs_none_of_them()
    {
        Apply(Put("a", 5));
        _state.Flush();

        Assert.True(_state.TryFind(Key.Of("a"), Version.Of(6, 0, 0), out var held));
        Assert.Null(held);
        Assert.False(_state.TryFind(Key.Of("a"), Version.Of(5, 0, 0), out _));
        Assert.False(_state.TryFind(Key.Of("a"), Version.None, out _));
    }

    [Fact]
    public void The_entry_cache_answers_for_flushed_entries_but_not_for_purged_ones()
    {
        var state = TestState.Of(_table, entries: new EntryCache(limit: 1 << 16));
        state.Apply([Put("a", 1), Put("b", 1), Put("a", 2), Purge("b", 1)], 1);
        state.Flush();

        Assert.True(state.TryFind(Key.Of("a"), Version.None, out var entry));
        Assert.Equal(Put("a", 2), entry);
        state.TryFind(Key.Of("b"), Version.None, out entry);
        Assert.Null(entry);
    }

    [Fact]
    public void A_key_that_was_never_written_needs_no_table_lookup() => Assert.Null(Find("a"));

    [Fact]
    public void Its_journal_is_named_after_the_table_and_its_events_are_unknown_until_one_is_applied()
    {
        Assert.Equal(new JournalMark("journal-memory", JournalMark.Unknown), _state.Mark);
        _event = 40;

        Apply(Put("a", 5));

        Assert.Equal(new JournalMark("journal-memory", 41), _state.Mark);
        Assert.Equal(Version.Of(5, 0, 0), _state.Highest);
        _state.Flush();
        Assert.Equal(Version.Of(5, 0, 0), TestState.Of(_table).Highest);
    }

    private void Apply(params Entry[] entries) => _state.Apply(entries, ++_event);

    private Entry? Find(string key)
    {
        Assert.True(_state.TryFind(Key.Of(key), Version.None, out var entry), $"{key} has to be looked up");
        return entry;
    }
}
