using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Cache;
using KvNode.Storage.Trees;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Buffered;

/// <summary>A start whose table has entries that its journal has lost.</summary>
public sealed class ReplayMergeTests
{
    private static readonly Key A = Key.Of("a");

    private readonly MemoryTable _table = new();

    [Fact]
    public void A_newer_row_wins_against_a_replayed_entry()
    {
        Flushed(Tombstone("a", 2));

        AssertStartsWith(Tombstone("a", 2), Replay(Put("a", 1)));
    }

    [Fact]
    public void A_replayed_entry_wins_against_an_older_row()
    {
        Flushed(Put("a", 9), Purge("a", 9), Put("a", 1));

        AssertStartsWith(Put("a", 2), Replay(Put("a", 2)));
    }

    [Fact]
    public void A_row_whose_purge_was_lost_returns()
    {
        Flushed(Put("a", 1), Purge("a", 1));

        AssertStartsWith(Put("a", 1), Replay(Put("a", 1)));
    }

    [Fact]
    public void A_replayed_purge_removes_a_newer_row()
    {
        Flushed(Put("a", 3));

        AssertStartsWith(null, Replay(Put("a", 1), Purge("a", 1)));
    }

    [Fact]
    public void The_newer_of_two_replayed_entries_wins_if_the_purge_between_them_was_lost() =>
        AssertStartsWith(Put("a", 5), Replay(Put("a", 5), Put("a", 4)));

    [Fact]
    public void A_flush_during_the_replay_allows_no_trim_and_hides_no_row()
    {
        Flushed(Tombstone("a", 2));
        var state = Replay(Put("a", 1));

        Assert.Equal(JournalMark.Unknown, state.Flush());

        AssertStartsWith(Tombstone("a", 2), state);
    }

    [Fact]
    public void A_damaged_row_gives_way_to_its_replayed_entry_and_hides_no_other_row()
    {
        Flushed(Tombstone("a", 2), Put("b", 2));
        _table.Damaged = Key.Of("b");
        var state = Replay(Put("a", 1), Put("b", 2));

        state.EndReplay();

        Assert.Equal(Tombstone("a", 2), Find(state, A));
        Assert.Equal(Put("b", 2), Find(state, Key.Of("b")));
        Assert.Equal(0, _table.Readers);
    }

    [Fact]
    public void An_unreadable_table_fails_the_start_only_if_a_row_could_be_newer()
    {
        Flushed(Put("a", 2));
        _table.ReadFault = new InvalidOperationException("not foreseen");

        Replay(Put("a", 3)).EndReplay();

        Assert.Contains("not foreseen", Assert.Throws<EntryTableException>(Replay(Put("a", 1)).EndReplay).Message);
    }

    private static Entry? Find(BufferedState state, Key key)
    {
        Assert.True(state.TryFind(key, Version.None, out var entry));
        return entry;
    }

    private void Flushed(params Entry[] entries)
    {
        var state = TestState.Of(_table);
        foreach (var (index, entry) in entries.Index())
        {
            state.Apply([entry], index + 1);
            state.Flush();
        }
    }

    private BufferedState Replay(params Entry[] entries)
    {
        var state = TestState.Replaying(_table, entries: new EntryCache(1 << 20));
        foreach (var (index, entry) in entries.Index())
            state.Apply([entry], index + 1);
        return state;
    }

    private void AssertStartsWith(Entry? expected, BufferedState state)
    {
        state.EndReplay();
        var index = (DigestIndex)state.Index;
        Assert.True(index.Build(rows: 10));

        Assert.Equal(expected, Find(state, A));
        Assert.Equal(expected?.Version, index.DigestOf(A)?.Version);
        using (var reader = state.Table.OpenScanner())
        using (var scan = reader.Scan(A, null))
            Assert.Equal(expected, scan.Next());
        state.Flush();
        Assert.Equal(expected, _table.Row(A));
    }
}
