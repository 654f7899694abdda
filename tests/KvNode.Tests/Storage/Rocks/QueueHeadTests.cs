using KvMessages;
using KvNode.Ranges;
using KvNode.Storage.Rocks;
using KvNode.Storage.Tables;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>Scans of a table whose first keys are deleted.</summary>
public sealed class QueueHeadTests : IDisposable
{
    private const int Deleted = 15_000;

    private static readonly Version Ballot = Tombstone("any", 3).Version;

    private readonly RocksFolder _folder = new();
    private readonly SortedDictionary<Key, Entry> _rows = [];
    private readonly RocksTable _table;

    public QueueHeadTests()
    {
        _table = _folder.Open(writeBuffer: 32 << 20);
        Apply(Enumerable.Range(0, Deleted).Select(i => Tombstone(KeyOf(i), 1)).Append(Put(KeyOf(Deleted), 1)));
    }

    public void Dispose()
    {
        _table.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Deletions_are_read_once_while_the_queue_moves_on()
    {
        Assert.InRange(RowsBeforeHead(Deleted), Deleted, Deleted + 50);

        Apply([Tombstone(KeyOf(Deleted), 2), Put(KeyOf(Deleted + 1), 2), Purge(KeyOf(100), 1)]);

        Assert.InRange(RowsBeforeHead(Deleted + 1), 1, 50);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    public void Deletions_by_transactions_are_read_once_too(int every)
    {
        Apply(Enumerable.Range(0, Deleted / every).Select(i => Tombstone(KeyOf(i * every), 2).Lift(Ballot)));
        RowsBeforeHead(Deleted);

        Assert.InRange(RowsBeforeHead(Deleted), 1, 50);
    }

    [Fact]
    public void A_run_ends_before_an_intent_and_its_last_row_keeps_its_tag()
    {
        var tagged = Tombstone(KeyOf(500), 2).Lift(Ballot);
        Apply([tagged, Tombstone(KeyOf(501), 2).Lift(Ballot).WithIntent(new(Slot: 1, Ballot, Ballot))]);
        using var reader = _table.OpenReader();
        using var rows = ReopeningCursor.Scan(reader, Key.Of(KeyOf(0)), null);
        rows.Next();

        var (_, last) = rows.PassTombstones(Deleted, new PartitionSet());

        Assert.Equal((tagged, tagged.Tag), (last!, last!.Tag));
        Assert.NotNull(rows.Next()!.Intent);
    }

    [Fact]
    public void A_value_among_known_deletions_is_found_and_neither_it_nor_its_deletion_costs_the_run()
    {
        RowsBeforeHead(Deleted);

        Apply([Put(KeyOf(9_000), 2)]);
        Assert.InRange(RowsBeforeHead(9_000), 1, 50);

        Apply([Tombstone(KeyOf(9_000), 3), Purge(KeyOf(Deleted - 1), 1)]);
        Assert.InRange(RowsBeforeHead(Deleted), 1, 50);
    }

    [Fact]
    public void Deletions_that_took_more_pages_than_there_are_places_for_runs_are_passed_in_one_page()
    {
        const int Page = TombstoneRuns.Shortest + 20;
        const int Head = (TombstoneRuns.Capacity + 100) * Page;
        Apply(Enumerable.Range(Deleted, Head - Deleted).Select(i => Tombstone(KeyOf(i), 2)));
        Apply([Put(KeyOf(Head), 2)]);
        RowsBeforeHead(Head, Page);

        Assert.InRange(RowsBeforeHead(Head, Page), 1, 50);
    }

    [Fact]
    public void A_range_that_ends_among_known_deletions_does_not_read_them()
    {
        RowsBeforeHead(Deleted);
        using var reader = _table.OpenReader();
        using var rows = ReopeningCursor.Scan(reader, Key.Of(KeyOf(20)), Key.Of(KeyOf(9_000)));
        rows.Next();

        var (count, last) = rows.PassTombstones(Deleted, new PartitionSet());

        Assert.Equal(Tombstone(KeyOf(8_999), 1), last);
        Assert.InRange(count, 1, 50);
        Assert.Null(rows.Next());
    }

    [Theory]
    [InlineData(149, 1)]
    [InlineData(150, 12)]
    public void A_scan_misses_nothing_that_it_began_with_whatever_is_written_and_scanned_meanwhile(int seed, int puts)
    {
        var random = new Random(seed);
        using var reader = _table.OpenReader();
        for (var version = 2; version < 30; version++)
        {
            var from = Key.Of(KeyOf(random.Next(Deleted)));
            var to = Key.Of(KeyOf(Deleted / 2 + random.Next(Deleted)));
            var before = RowsIn(from, to);
            using var older = ReopeningCursor.Scan(reader, from, to);
            var live = _rows.Values.Where(row => !row.IsTombstone).Select(row => row.Key.ToString()).ToList();
            Apply(live.Select(key => Tombstone(key, version)));
            foreach (var at in Enumerable.Range(0, puts).Select(_ => random.Next(Deleted)))
                Apply([Put(KeyOf(at), version), Purge(KeyOf(Math.Abs(at + random.Next(-2, 3))), version)]);
            Apply([Purge(KeyOf(random.Next(Deleted)), version), Tombstone(KeyOf(random.Next(Deleted)), version)]);
            if (version % 8 == 0)
                _table.Flush();
            using var newer = ReopeningCursor.Scan(reader, from, to);

            AssertShows(RowsIn(from, to), newer, most: random.Next(200, 6_000));
            AssertShows(before, older, most: random.Next(200, 6_000));
        }
    }

    private static string KeyOf(int number) => $"queue/{number:d6}";

    private static void AssertShows(Queue<Entry> expected, ISeekingCursor rows, int most)
    {
        while (rows.Next() is { } row)
        {
            Assert.Equal(expected.Dequeue(), row);
            var partitions = new PartitionSet();
            var (count, last) = rows.PassTombstones(most, partitions);
            Assert.InRange(count, 0, most);
            while (last is not null && !row.Equals(last))
            {
                row = expected.Dequeue();
                Assert.True(row.IsTombstone && partitions.Contains(row.Key.Partition));
            }
        }

        Assert.Empty(expected);
    }

    private Queue<Entry> RowsIn(Key from, Key to) =>
        new(_rows.Values.Where(row => row.Key.CompareTo(from) >= 0 && row.Key.CompareTo(to) < 0));

    private void Apply(IEnumerable<Entry> entries)
    {
        var written = entries.ToList();
        _table.Apply(written, _table.Mark.SequenceNr + 1);
        foreach (var entry in written)
        {
            if (entry.IsPurge)
                _rows.Remove(entry.Key);
            else
                _rows[entry.Key] = entry;
        }
    }

    /// <summary>Lists the queue as a ring does, up to its first value.</summary>
    private long RowsBeforeHead(int head, int pageRows = 10_000) => RocksSteps.OverRows(() =>
    {
        using var reader = _table.OpenReader();
        var page = new ScanPage(Key.Of("queue/"), false, Key.Of("queue0"), null, MaxEntries: 13, 1 << 20)
        {
            ScanFilter = new ScanFilter(Now: 0, DeadKeys: 11, LiveKeys: 2, Folders: null),
        };
        while (true)
        {
            using var scan = SnapshotScan.Begin(reader, page);
            var read = scan.Read(page, pageRows);
            if (read.Entries.FirstOrDefault(entry => !entry.IsTombstone) is { } found)
            {
                Assert.Equal(Key.Of(KeyOf(head)), found.Key);
                return;
            }

            page = page with { Start = read.Next!, AfterStart = true };
        }
    });
}
