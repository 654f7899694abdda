using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvNode.Storage.Scrub;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>Flipped bits in the files of a state.</summary>
public sealed class RocksDamageTests : IDisposable
{
    private const int Rows = 5_000;

    private readonly RocksFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_scan_meets_damaged_blocks_and_goes_on_behind_each()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.3);
        RocksFolder.Damage(_folder.Rows(), 0.6);
        using var table = _folder.Open();

        var (rows, damages) = RocksFolder.ReadAll(table);

        Assert.Equal(2, damages);
        Assert.InRange(rows.Count, Rows - 200, Rows - 2);
        Assert.All(rows, row => Assert.Equal(RocksFolder.Row(BitConverter.ToInt32(row.Value.Span)), row));
    }

    [Fact]
    public void A_scan_that_ends_in_a_damaged_block_reports_it_and_one_that_begins_there_goes_on_behind_it()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        using var table = _folder.Open();
        var lost = Enumerable.Range(0, Rows).Where(row => !IsFound(table, row)).ToList();
        using var reader = table.OpenReader();
        using var into = reader.Scan(RocksFolder.Row(lost[0] - 1).Key, RocksFolder.Row(lost[1]).Key);
        using var outOf = reader.Scan(RocksFolder.Row(lost[1]).Key, RocksFolder.Row(lost[^1] + 2).Key);

        Assert.Equal(RocksFolder.Row(lost[0] - 1), into.Next());
        Assert.Throws<EntryDamagedException>(into.Next);
        Assert.Null(into.Next());
        Assert.Throws<EntryDamagedException>(outOf.Next);
        Assert.Equal(RocksFolder.Row(lost[^1] + 1), outOf.Next());
        Assert.Null(outOf.Next());
    }

    [Fact]
    public void A_scan_gives_RocksDB_no_reason_to_merge_files_which_would_end_the_writes()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        using var database = new RocksDatabase(new RocksSettings(
            _folder.State, 1 << 20, 1 << 20, CheckBelow: 0, MustExist: false));
        using (var table = new RocksCursor(database, RocksTable.FirstKey, to: null, []))
            Assert.NotNull(table.Next());

        Assert.Equal(0, database.Number("rocksdb.compaction-pending"));
        Assert.Equal(0, database.Number("rocksdb.num-running-compactions"));
    }

    [Fact]
    public void A_scan_ends_even_if_its_last_block_is_damaged()
    {
        _folder.Fill(Rows);
        _folder.Damage(RocksFolder.Row(Rows - 1));
        using var table = _folder.Open();

        var (rows, damages) = RocksFolder.ReadAll(table);

        Assert.Equal(1, damages);
        Assert.InRange(rows.Count, Rows - 300, Rows - 1);
    }

    [Fact]
    public void A_damaged_row_is_never_reported_as_absent()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        using var table = _folder.Open();

        var lost = Enumerable.Range(0, Rows).Where(row => !IsFound(table, row)).ToList();

        Assert.InRange(lost.Count, 1, 200);
        Assert.Null(table.Find(Key.Of("none")));
    }

    [Fact]
    public void A_sweep_passes_over_damaged_rows()
    {
        using (var table = _folder.Open())
        {
            table.Apply([.. Enumerable.Range(0, Rows).Select(i => Samples.Put($"k{i:d6}", 1, i, size: 100))], 1);
            table.Flush();
        }

        RocksFolder.Damage(_folder.Rows(), 0.5);
        using var damaged = _folder.Open();
        using var reader = damaged.OpenReader();

        Assert.InRange(reader.Expired(null, Rows, Rows).Count, Rows - 200, Rows - 1);
    }

    [Fact]
    public void A_scrub_finds_each_damaged_block_and_its_place()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.3);
        RocksFolder.Damage(_folder.Rows(), 0.6);
        using var table = _folder.Open();
        using var reader = table.OpenReader();
        var run = new ScrubRun(10_000, onDamagedRow: null);

        while (!run.IsDone)
            run.Step(reader);

        Assert.Equal(2, run.DamagedRows);
        Assert.Equal(2, run.Ranges.Count);
        Assert.All(
            Enumerable.Range(0, Rows).Where(row => !IsFound(table, row)),
            row => Assert.Contains(run.Ranges, range => range.Covers(Key.Of(RocksFolder.KeyOf(row)))));
    }

    [Fact]
    public void A_small_state_is_checked_when_it_is_opened_and_keeps_all_that_can_be_read()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);

        using var table = _folder.Open(checkBelow: 100 << 20);

        HasAllButLost(table);
        Assert.Single(_folder.SetAside);
    }

    [Fact]
    public void A_merge_of_files_that_meets_damage_stops_the_state_and_the_next_start_mends_it()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        string id;
        long last;
        using (var table = _folder.Open())
        {
            id = table.Id;
            last = table.Mark.SequenceNr;
            var stop = Assert.Throws<TableStoppedException>(() =>
            {
                // Files with the same keys are merged when there are four of them.
                while (last < 1_000)
                {
                    table.Apply([RocksFolder.Row(0), RocksFolder.Row(Rows - 1)], last + 1);
                    last++;
                    table.Flush();
                }
            });
            Assert.Contains(".sst", stop.Message);
        }

        using var again = _folder.Open();

        Assert.Equal(id, again.Id);
        Assert.InRange(again.Mark.SequenceNr, 1, last);
        HasAllButLost(again);
        again.Apply([RocksFolder.Row(Rows)], again.Mark.SequenceNr + 1);
        again.Flush();
    }

    [Fact]
    public void A_copy_that_fails_leaves_nothing()
    {
        _folder.Fill(Rows);
        // What the state knows of itself.
        RocksFolder.Damage(new DirectoryInfo(_folder.State).GetFiles("*.sst").MinBy(file => file.Length)!, 0.01);
        RocksRescue.Request(_folder.State, "damage");

        Assert.Throws<TableDamagedException>(() => _folder.Open());

        Assert.False(Directory.Exists(_folder.State + ".new"));
        Assert.Empty(_folder.SetAside);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_was_lost_stays_known_and_a_key_that_is_written_anew_is_found(bool isSalvagedAgain)
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        int lost;
        using (var table = _folder.Open(checkBelow: 100 << 20))
        {
            lost = Enumerable.Range(0, Rows).First(row => !IsFound(table, row));
            table.Apply([RocksFolder.Row(lost)], table.Mark.SequenceNr + 1);
            table.Flush();
        }

        if (isSalvagedAgain)
            RocksRescue.Request(_folder.State, "damage");
        using var again = _folder.Open(checkBelow: 100 << 20);

        Assert.Equal(1, again.LostRanges);
        Assert.True(IsFound(again, lost));
        HasAllButLost(again);
        Assert.Equal(isSalvagedAgain ? 2 : 1, _folder.SetAside.Count);
    }

    /// <param name="ranges">Each is its first and its last key; - is an open end.</param>
    [Theory]
    [InlineData("mp ac", "ac mp")]
    [InlineData("az bc xy", "az")]
    [InlineData("cm ad mp", "ap")]
    [InlineData("bd -c -a", "-d")]
    [InlineData("m- ab np kn", "ab k-")]
    public void The_ranges_of_two_salvages_are_merged_where_they_overlap(string ranges, string union)
    {
        Assert.Equal(Parse(union), DamagedRange.Union(Parse(ranges)));

        static IEnumerable<DamagedRange> Parse(string text) =>
            text.Split(' ').Select(ends => new DamagedRange(End(ends[0]), End(ends[1])));

        static Key? End(char name) => name == '-' ? null : Key.Of($"{name}");
    }

    [Fact]
    public void A_scrub_counts_a_lost_range_once_although_a_page_begins_at_its_end()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        using var table = _folder.Open(checkBelow: 100 << 20);
        using var reader = table.OpenReader();
        var run = new ScrubRun(maxBytes: 1, onDamagedRow: null);

        while (!run.IsDone)
            run.Step(reader);

        Assert.Equal(1, run.DamagedRows);
        Assert.Equal(table.Lost, run.Ranges);
    }

    [Fact]
    public void Damage_before_any_key_is_reported_without_one()
    {
        _folder.Fill(Rows);
        RocksFolder.Damage(_folder.Rows(), 0);
        using var table = _folder.Open();
        using var reader = table.OpenReader();
        using var cursor = reader.Scan(RocksTable.FirstKey, null);

        Assert.Contains("damaged at its first rows", Assert.Throws<EntryDamagedException>(cursor.Next).Message);
    }

    private static void HasAllButLost(RocksTable table)
    {
        Assert.Equal(1, table.LostRanges);
        Assert.InRange(Enumerable.Range(0, Rows).Count(row => !IsFound(table, row)), 1, 200);
        Assert.Null(table.Find(Key.Of("none")));
        var (rows, damages) = RocksFolder.ReadAll(table);
        Assert.Equal(1, damages);
        Assert.InRange(rows.Count, Rows - 200, Rows);
    }

    private static bool IsFound(RocksTable table, int row) => RocksFolder.IsFound(table, RocksFolder.Row(row));
}
