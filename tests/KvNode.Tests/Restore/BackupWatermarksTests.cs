using KvMessages;
using KvMessages.Repair;
using KvNode.Backup;
using KvNode.History;
using KvNode.Repair.Watermarks;
using KvNode.Restore;
using static KvNode.Tests.Restore.Restores;

namespace KvNode.Tests.Restore;

/// <summary>Times are in days, and the grace is ten. All backups are taken on day 100.</summary>
public sealed class BackupWatermarksTests
{
    private const long Day = TimeSpan.MillisecondsPerDay;

    private static readonly RingState Three = RingOf("abc", 3);

    [Theory]
    [InlineData(100, false)]
    [InlineData(91, false)]
    [InlineData(90, true)]
    [InlineData(80, true)]
    public void A_backup_that_was_last_repaired_before_a_collected_tombstone_is_refused(int repaired, bool isRefused)
    {
        var reason = Compare(Backup('a', repaired, Value(50)), Backup('b', 100), Backup('c', 100));

        Assert.Equal(isRefused, reason is not null);
        Assert.Equal(isRefused, reason?.StartsWith("the backup of a:1 is out of date in 1 of 256 partitions") == true);
    }

    [Fact]
    public void Only_a_value_that_is_older_than_the_collected_tombstones_can_return()
    {
        var current = Backup('b', 100);

        Assert.Null(Compare(Backup('a', 80), current));
        Assert.Null(Compare(Backup('a', 80, Value(95)), current));
        Assert.Null(Compare(Backup('a', 80, Entry.Tombstone(Key.Of("k"), At(50))), current));
        Assert.NotNull(Compare(Backup('a', 80, Value(95), Value(50), Value(96)), current));
    }

    [Fact]
    public void A_long_absence_is_harmless_while_the_others_keep_their_tombstones() =>
        Assert.Null(Compare(Backup('a', 60, Value(40)), Backup('b', 60, Value(40))));

    [Fact]
    public void A_backup_without_watermarks_is_judged_by_its_time()
    {
        var released = Backup('a', 80, Value(50)) with { Watermarks = null };

        Assert.Null(Compare(released, Backup('b', 100)));
        Assert.Contains("further apart", Compare(released with { Time = 80 * Day }, Backup('b', 100)));
    }

    [Fact]
    public void A_repair_during_the_copy_counts_only_for_what_it_lets_the_node_collect()
    {
        var marks = BackupWatermarks.Uniform(80, 70).Until(BackupWatermarks.Uniform(100, 90));

        Assert.Equal((80, 90), (marks.CurrentUntil[0], marks.CollectedUntil[0]));
        Assert.Null(Compare(BackupOf('a', Three) with { Watermarks = marks }));
    }

    [Theory]
    [InlineData(1_000, 900, 800, true, true, 990)]
    [InlineData(1_000, 900, 800, true, false, 990)]
    [InlineData(1_000, 900, 800, false, true, 0)]
    [InlineData(0, 900, 0, true, true, 900)]
    [InlineData(0, 900, 0, true, false, 0)]
    [InlineData(0, 900, 800, true, false, 800)]
    [InlineData(100 * Day, 0, 0, true, true, (100 * Day) - TimeSpan.MillisecondsPerHour)]
    public void A_whole_copy_is_current_until_shortly_before_its_last_repair_or_as_far_as_its_sources(
        long repairedAt, long cutoff, long settled, bool isWhole, bool isOwner, long expected)
    {
        var mark = new RepairMark(repairedAt, Version.Of(cutoff, 0, 0), Version.Of(settled, 0, 0));

        Assert.Equal(expected, KnownDeletions.CurrentUntil(mark, isWhole, isOwner));
    }

    [Theory]
    [InlineData(95, false)]
    [InlineData(80, true)]
    public void A_database_dump_has_watermarks_in_its_history(int repaired, bool isRefused) =>
        Assert.Equal(isRefused, Compare(Dump('a', repaired), Dump('b', 100)) is not null);

    [Fact]
    public void A_dump_is_not_current_until_even_the_partitions_of_other_nodes_are_refilled()
    {
        var ring = HashRing.Of(RingOf("abcd", 3).Emptied('a'));
        var self = ring.State!.Find("a:1")!.Member;
        var givenAway = Enumerable.Range(0, Key.Partitions).Except(RingShares.OwnedBy(self, ring, 3)).First();
        var refilled = Sheet(100) with { Refilled = [.. Enumerable.Repeat(ring.LossOf(self), Key.Partitions)] };
        var refilling = refilled with { Refilled = refilled.Refilled.SetItem(givenAway, 0) };

        Assert.InRange(KnownDeletions.Overall(refilled, ring, self), 99 * Day, 100 * Day);
        Assert.Equal(0, KnownDeletions.Overall(refilling, ring, self));
    }

    [Fact]
    public void A_dump_of_an_earlier_release_has_none() =>
        Assert.Null(HistoryText.Read("node a:1 1\nfloor 5\nrun 1 0 0\n").ToDump().Watermarks);

    /// <summary>Through the text in which nodes send each other their records.</summary>
    private static string? Compare(params RestoredBackup[] backups) => RestoreRules.WhyTooFarApart(
        [.. backups.Select(backup => RestoreRecord.Read(new RestoreRecord(backup).ToString())!.Backup!)],
        TimeSpan.FromDays(10));

    private static RestoredBackup Backup(char node, int repaired, params Entry[] entries) => BackupOf(node, Three) with
    {
        Time = 100 * Day,
        Watermarks = FolderWatermarks.Of($"{node}:1", Three, Sheet(repaired).ToString()).For(entries),
    };

    private static RestoredBackup Dump(char node, int repaired)
    {
        var self = Three.Find($"{node}:1")!.Member;
        var history = FolderHistory.None.Begin(1, default, isIntact: true) with
        {
            Address = self.Address,
            Cutoff = At(repaired - 10),
            CurrentUntil = KnownDeletions.Overall(Sheet(repaired), HashRing.Of(Three), self),
        };
        return HistoryText.Read(history.ForDatabase.ToString()).ToDump();
    }

    private static WatermarkSheet Sheet(int repaired)
    {
        var mark = new RepairMark(repaired * Day, At(repaired - 10), At(repaired - 10));
        var empty = WatermarkSheet.Read(text: null, HashRing.Of(Three).Id);
        return empty with { Marks = [.. Enumerable.Repeat(mark, Key.Partitions)] };
    }

    private static Entry Value(int day) => Entry.Put(Key.Of("k"), At(day), "value"u8.ToArray());

    private static Version At(int day) => Version.Of(day * Day, 0, 0);
}
