using KvMessages.Wire;
using KvNode.Storage;
using KvNode.Storage.Segments;
using static KvNode.Tests.Storage.Segments.LogBench;

namespace KvNode.Tests.Storage.Segments;

public sealed class SegmentLogTests
{
    private readonly LogBench _bench = new();

    private FragileFolder Folder => _bench.Folder;

    [Fact]
    public void A_commit_is_one_write_and_one_sync()
    {
        _bench.Append(1);
        var steps = Folder.Steps;

        _bench.Append(1, size: 3 * Block);

        Assert.Equal(2, Folder.Steps - steps);
    }

    [Fact]
    public void The_stored_form_never_changes()
    {
        var record = new byte[Block];
        var group = GroupOf([1, 2, 3]);
        var header = new RecordHeader(Block, Salt: 0xA1, Event: 7, Synced: 6, GroupFormat.SizeOf(group));

        RecordFormat.Write(record, header, group);

        Assert.Equal(
            "92923E69FC4DD6FC" + "A100000000000000" + "0700000000000000" + "0600000000000000" + "1A000000"
            + "0A130A036B6579120C000000000000000100010203154D7A2569",
            Convert.ToHexString(record.AsSpan().TrimEnd((byte)0)));
        Assert.Equal(
            "segments 1\njournal j 6\nextent 7 2 4096 00000000000000a1\n",
            SegmentIndex.Of("j", new Extent(File: 2, Block, Salt: 0xA1, First: 7)).ToString());
    }

    [Fact]
    public void The_numbers_go_on_after_all_events_were_trimmed()
    {
        _bench.Append(11);
        _bench.Log.Trim(Name, 11);

        Assert.Empty(_bench.Recover());
        _bench.Append(1);
        Assert.Equal([12], _bench.Recover());
    }

    [Fact]
    public void An_event_that_leaves_a_gap_is_refused()
    {
        _bench.Append(1);

        var refusal = Assert.Throws<EntryTableException>(() => _bench.Log.Append(Name, 3, GroupOf([])));

        Assert.Contains("event 3 cannot follow event 1", refusal.Message);
    }

    [Fact]
    public void A_steady_load_reuses_its_files_and_an_idle_journal_shrinks_to_one()
    {
        for (var round = 0; round < 5; round++)
        {
            _bench.Append(24);
            _bench.Log.Trim(Name, _bench.Log.Highest(Name));
        }

        Assert.Equal([1, 2, 3], Folder.Files.Keys.Order());
        for (var round = 0; round < 2; round++)
        {
            _bench.Append(1);
            _bench.Log.Trim(Name, _bench.Log.Highest(Name));
        }

        Assert.Equal(FileSize, Folder.Size);
    }

    [Fact]
    public void A_commit_may_be_larger_than_a_file_and_its_space_is_freed_by_the_trim()
    {
        _bench.Append(1);
        _bench.Append(1, size: 5 * FileSize);
        _bench.Append(1);

        Assert.Equal([1, 2, 3], _bench.Recover());
        _bench.Log.Trim(Name, 2);
        Assert.Equal(2 * FileSize, Folder.Size);
    }

    [Fact]
    public void A_nearly_full_disk_takes_small_commits_and_a_failed_large_one_leaves_no_garbage()
    {
        _bench.Append(8);
        Folder.Capacity = FileSize + 2 * Block;

        _bench.Append(2);
        var refusal = Assert.Throws<EntryTableException>(() => _bench.Append(1));
        Folder.Capacity = 10 * FileSize;
        Assert.Throws<EntryTableException>(() => _bench.Append(1, size: 20 * FileSize));
        _bench.Append(1);

        Assert.Contains("disk", refusal.Message);
        Assert.Equal(11, _bench.Recover().Length);
        Assert.InRange(Folder.Size, 0, 3 * FileSize);
    }

    [Fact]
    public void A_new_file_does_not_take_the_space_that_the_next_start_needs()
    {
        Folder.Room = FileSize - 1;

        _bench.Append(2);

        Assert.Equal(2 * Block, Folder.Size);
    }

    [Fact]
    public void Damage_fails_the_start_if_a_later_record_shows_that_the_event_was_synced()
    {
        _bench.Append(3);
        Folder.Files[1].Bytes[Block + 50] ^= 1;

        var damage = Assert.Throws<TableDamagedException>(_bench.Recover);

        Assert.Contains("segments/1 is damaged: event 2 was synced, but is not at byte 4096", damage.Message);
    }

    [Fact]
    public void Without_syncs_the_journal_ends_at_a_hole_and_what_followed_never_returns()
    {
        var bench = new LogBench(isSynced: false);
        bench.Append(1);
        bench.Log.Sync();
        bench.Append(3);
        bench.Folder.Files[1].Bytes.AsSpan(Block, Block).Clear();

        Assert.Equal([1], bench.Recover());
        bench.Append(1);
        Assert.Equal([1, 2], bench.Recover());
    }

    [Fact]
    public void After_a_rollback_the_records_of_the_lost_run_are_not_replayed()
    {
        _bench.Append(8);
        var (index, first) = (Folder.Index, Folder.Files[1].Copy());
        _bench.Append(5);
        // The older copy lacks the second file, which stays.
        (Folder.Index, Folder.Files[1]) = (index, first);
        _bench.Restart();

        _bench.Append(1);

        Assert.Equal(9, _bench.Recover().Length);
    }

    [Fact]
    public void A_value_that_holds_the_next_record_is_not_taken_for_it()
    {
        _bench.Append(1);
        // A record for event 3, made with the extent's own salt, as if the journal's file had been stored.
        var forged = new byte[Block];
        var salt = Folder.LoadIndex()!.Extents[0].Salt;
        var header = new RecordHeader(Offset: 0, salt, Event: 3, Synced: 2, GroupFormat.SizeOf(GroupOf([])));
        RecordFormat.Write(forged, header, GroupOf([]));
        _bench.Append(1, size: 2 * Block);
        forged.CopyTo(Folder.Files[1].Bytes, 2 * Block);

        // That has torn event 2, for which the forged record would vouch.
        Assert.Equal([1], _bench.Recover());
    }

    [Fact]
    public void Without_syncs_a_failed_one_is_final()
    {
        var bench = new LogBench(isSynced: false);
        bench.Append(1);
        bench.Folder.Fails = static () => true;
        Assert.Throws<SyncFailedException>(bench.Log.Sync);

        bench.Folder.Fails = static () => false;

        Assert.Throws<SyncFailedException>(bench.Log.Sync);
        Assert.Throws<SyncFailedException>(() => bench.Log.Trim(Name, 1));
    }

    [Fact]
    public void A_snapshot_has_every_earlier_event_that_is_not_trimmed_while_the_files_are_reused()
    {
        for (var seed = 1; seed <= 200; seed++)
        {
            var (bench, chance) = (new LogBench(seed), new Random(seed));
            bench.Append(30);
            var trimmed = 0L;
            bench.Folder.BeforeRead = () =>
            {
                if (chance.Next(20) != 0)
                    return;
                bench.Append(chance.Next(12));
                if (chance.Next(2) == 0)
                    bench.Log.Trim(Name, trimmed = Math.Min(bench.Log.Highest(Name), trimmed + chance.Next(12)));
            };

            using var snapshot = SegmentSnapshot.Of(bench.Folder);

            var events = snapshot.Events(Name, after: trimmed).ToList();
            Assert.Equal(trimmed + events.Count, snapshot.Highest(Name));
            Assert.InRange(snapshot.Highest(Name), 30, long.MaxValue);
            Assert.All(events, one => Assert.Equal((byte)one.SequenceNr, ValueOf(one.Group)[0]));
        }
    }

    [Theory]
    [InlineData(16L << 20, 256 << 10, 1024)]
    [InlineData(1L << 30, 4 << 20, 8192)]
    [InlineData(1L << 40, 8 << 20, 8192)]
    public void A_small_disk_gets_small_files_and_early_flushes(long disk, int file, long commits) =>
        Assert.Equal(new SegmentSizes(file, commits), SegmentSizes.For(disk));
}
