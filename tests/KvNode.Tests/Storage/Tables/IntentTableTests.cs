using KvMessages;
using KvMessages.Wire;
using KvNode.Storage;
using KvNode.Storage.Cache;
using KvNode.Storage.State;
using KvNode.Storage.Tables;
using KvNode.Tests.Storage.Buffered;
using KvNode.Tests.Storage.Trees;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Tables;

/// <summary>What every table with <see cref="IEntryTable.KeepsIntents"/> does, also behind a state.</summary>
public abstract class IntentTableTests : IDisposable
{
    private static readonly Version First = Version.Of(1, 0, 0);
    private static readonly Version Ballot = Version.Of(50, 0, 0);
    private static readonly Intent Intent = new(Slot: 65, Version.Of(40, 0, 1), Version.Of(30, 0, 1));
    private static readonly Entry Expiring = Put("a", 5, expiresAt: 99).WithIntent(Intent).Lift(Ballot);
    private static readonly Entry Absent = Tombstone("b", 6).WithIntent(Intent).Lift(Ballot);
    private static readonly Entry Image = ImageOf(0);
    private static readonly Entry Slot = Entry.Put(HiddenKeys.Slot(ushort.MaxValue), First, new byte[1]);

    /// <summary>In key order.</summary>
    private static readonly Entry[] Rows =
    [
        Expiring, Absent, Put("c", 7).WithIntent(Intent).Lift(Ballot), Image, Slot,
        Entry.Put(HiddenKeys.Views, First, new byte[1]),
    ];

    private readonly TableHome _home;
    private readonly IEntryTable _table;

    protected IntentTableTests(TableHome home) => (_home, _table) = (home, home.Open("entries"));

    public void Dispose()
    {
        _table.Dispose();
        _home.Dispose();
    }

    [Fact]
    public void Large_expired_entries_are_listed_with_their_tags_and_intents_and_tombstoned_without_being_loaded()
    {
        const int Size = 1 << 20;
        Entry[] large =
        [
            Put("a", 5, 97, Size), Put("b", 5, 98, Size).Lift(Ballot),
            Put("c", 5, 99, Size).WithIntent(Intent).Lift(Ballot),
        ];
        using var writer = _table.OpenWriter();
        writer.Merge(large);
        writer.Sync();
        using var reader = _table.OpenReader();
        reader.Expired(null, now: 1, limit: 10);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var page = reader.Expired(null, now: 100, limit: 10);
        Entry[] tombstones = [page[0].Expire(), page[1].Expire()];
        if (_table is IDirectTable direct)
            direct.Apply(tombstones, sequenceNr: 1);
        else
            writer.Merge(tombstones);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Size / 2);
        AssertSame(large.Select(entry => entry.WithoutValue()), page);
        AssertSame([.. tombstones, large[2]], Scan(reader, Key.Of("a"), null));
    }

    [Fact]
    public void A_state_tells_which_keys_were_written_since_a_period_began()
    {
        var state = StateOf(_table);
        state.Apply([Put("before", 1)], 1);
        using var period = state.Writes.Begin();

        state.Apply([Put("during", 1), Purge("purged", 1)], 2);

        Assert.Equal(["before"], "before during purged".Split(' ').Where(key => period.IsUnchanged(Key.Of(key))));
    }

    [Fact]
    public void Intents_and_hidden_keys_are_kept_before_a_flush_and_when_the_table_is_opened_again()
    {
        var state = StateOf(_table);
        state.Apply(Rows, 1);

        Assert.All(Rows, row =>
        {
            Assert.True(state.TryFind(row.Key, Version.None, out var cached));
            AssertSame([row], [cached]);
        });
        AssertHasRows(state.Table);
        state.Flush();
        using var again = _home.Open("entries");
        AssertHasRows(again);
    }

    [Fact]
    public void A_settled_key_is_no_longer_among_the_expired_ones()
    {
        Merge(Absent);
        Merge(Absent.WithoutIntent().Lift(Version.Of(60, 0, 0)));

        using var reader = _table.OpenReader();
        Assert.Empty(reader.Expired(null, now: 100, limit: 10));
    }

    [Fact]
    public void Passing_tombstones_stops_before_the_hidden_keys()
    {
        var hidden = Entry.Tombstone(HiddenKeys.Slot(0), First);
        Merge(Tombstone("a", 1), Tombstone("b", 1), Tombstone("c", 1), hidden);
        using var reader = _table.OpenReader();
        using var rows = ReopeningCursor.Scan(reader, Key.Of("a"), null);
        Assert.Equal(Tombstone("a", 1), rows.Next());

        var (passed, _) = rows.PassTombstones(most: 10, new PartitionSet());

        var rest = Rest(rows);
        Assert.Equal(3, passed + rest.Count);
        Assert.Contains(hidden, rest);
    }

    /// <summary>More of them than RocksDB's index looks up at once.</summary>
    [Fact]
    public void The_index_lists_the_longest_hidden_keys()
    {
        var state = IndexCheck.Built(StateOf(_table));
        Entry[] images = [.. Enumerable.Range(0, 70).Select(ImageOf)];

        state.Apply(images, 1);

        IndexCheck.EqualsScan(state, [.. images.Select(image => image.Key.Partition).Distinct()]);
        Assert.Equal(images.Length, IndexCheck.Count(state));
    }

    private static Entry ImageOf(int number) =>
        Entry.Put(HiddenKeys.Image(First, Key.Of($"{number}".PadRight(Key.MaxBytes, 'k'))), First, new byte[1]);

    private static IEntryState StateOf(IEntryTable table)
    {
        var cache = new EntryCache(limit: 1 << 16);
        return table is IDirectTable direct
            ? new DirectState(direct, flushBytes: 1 << 20) { Cache = cache }
            : TestState.Of(table, entries: cache);
    }

    private static void AssertHasRows(IEntryTable table)
    {
        using var reader = table.OpenReader();
        var found = new Entry?[Rows.Length];
        reader.Find([.. Rows.Select(row => row.Key)], found);

        AssertSame(Rows, found);
        AssertSame(Rows, Scan(reader, Key.Of("a"), null));
        AssertSame([Image], Scan(reader, HiddenKeys.Images.Start, HiddenKeys.EndOfImages(First)));
        AssertSame([Slot], Scan(reader, HiddenKeys.Slots.Start, HiddenKeys.Slots.End));
        AssertSame([Absent, Expiring.WithoutValue()], reader.Expired(null, now: 100, limit: 10));
        AssertSame([Expiring.WithoutValue()], reader.Expired(Absent, now: 100, limit: 10));
    }

    /// <summary>Equal entries may still differ in their tags and intents.</summary>
    private static void AssertSame(IEnumerable<Entry> expected, IEnumerable<Entry?> actual) =>
        Assert.Equal(expected.Select(TextOf), actual.Select(TextOf));

    private static string TextOf(Entry? entry) =>
        entry is null ? "none" : $"{entry.Key} {Convert.ToHexString(EntryCodec.ToBytes(entry))}";

    private static List<Entry> Scan(IEntryReader reader, Key from, Key? to)
    {
        using var rows = reader.Scan(from, to);
        return Rest(rows);
    }

    private static List<Entry> Rest(IEntryCursor rows)
    {
        var rest = new List<Entry>();
        while (rows.Next() is { } row)
            rest.Add(row);
        return rest;
    }

    private void Merge(params Entry[] entries)
    {
        using var writer = _table.OpenWriter();
        writer.Merge(entries);
    }
}

public sealed class RocksIntentTableTests() : IntentTableTests(new RocksTableHome());

[Needs(Need.Postgres)]
public sealed class PostgresIntentTableTests() : IntentTableTests(new PostgresTableHome());
