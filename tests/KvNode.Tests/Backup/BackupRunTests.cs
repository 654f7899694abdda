using KvMessages;
using KvNode.Backup;
using KvNode.Clock;
using KvNode.Files;
using KvNode.Storage;
using KvNode.Storage.Sqlite;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Sqlite;

namespace KvNode.Tests.Backup;

public sealed class BackupRunTests : BackupTest
{
    public BackupRunTests() => SmallFolder.Make(Data);

    [Fact]
    public void All_rows_are_copied()
    {
        var manifest = Backup();

        Assert.Equal(SmallFolder.Rows, manifest.Entries);
        Assert.Equal(SmallFolder.Entries(Data), SmallFolder.Entries(Target));
    }

    [Fact]
    public void Of_row_and_events_the_newest_wins()
    {
        SmallFolder.Append(Data, 7, Samples.Put("k2", 2));
        SmallFolder.Append(Data, 8, Samples.Put("new", 500));
        SmallFolder.Append(Data, 9, Samples.Put("k1", 500));
        SmallFolder.Append(Data, 10, Samples.Tombstone("k1", 501));

        Assert.Equal(SmallFolder.Rows + 1, Backup().Entries);

        var entries = SmallFolder.Entries(Target).ToDictionary(entry => entry.Key.ToString());
        Assert.Equal(Samples.Put("new", 500), entries["new"]);
        Assert.Equal(Samples.Tombstone("k1", 501), entries["k1"]);
        Assert.Equal(Samples.Put("k2", 3), entries["k2"]);
    }

    [Fact]
    public void A_row_that_only_the_journal_has_purged_is_not_copied()
    {
        SmallFolder.Append(Data, 8, Samples.Purge("k1", 2));
        SmallFolder.Append(Data, 9, Samples.Purge("k2", 3));
        SmallFolder.Append(Data, 10, Samples.Put("k2", 1));

        Assert.Equal(SmallFolder.Rows - 1, Backup().Entries);
        Assert.Contains(Samples.Put("k2", 1), SmallFolder.Entries(Target));
    }

    [Fact]
    public void The_journal_can_be_trimmed_while_rows_are_copied()
    {
        SmallFolder.Append(Data, SmallFolder.Flushed + 1, Samples.Put("new", 500));
        var calls = 0;

        Backup(() =>
        {
            if (++calls == 2)
                SmallFolder.InJournal(Data, "DELETE FROM journal");
            return false;
        });

        Assert.Contains(Samples.Put("new", 500), SmallFolder.Entries(Target));
    }

    [Fact]
    public void A_damaged_log_of_a_killed_node_is_refused_and_stays_for_its_next_start()
    {
        SmallFolder.InJournal(Data, "PRAGMA journal_mode=WAL");
        var log = new FolderFiles(Data).Journal + "-wal";
        byte[] left;
        using (var node = new SqliteFile(new FolderFiles(Data).Journal, 1 << 20))
        {
            node.Text("SELECT count(*) FROM journal");
            for (var i = 1; i <= 3; i++)
                SmallFolder.Append(Data, SmallFolder.Flushed + i, Samples.Put("new", 500));
            left = LiveLog.Of(new FolderFiles(Data).Journal);
        }

        left[100] ^= 1;
        File.WriteAllBytes(log, left);

        Assert.Contains("-wal is damaged at byte 32", Assert.Throws<EntryTableException>(() => Backup()).Message);

        Assert.Equal(left, File.ReadAllBytes(log));
    }

    [Fact]
    public void From_within_the_node_entries_that_are_in_memory_only_are_copied()
    {
        using var running = SmallFolder.Table(Data);
        running.Apply([Samples.Put("new", 500)], SmallFolder.Flushed + 1);

        Assert.Equal(SmallFolder.Rows + 1, Backup(running: running).Entries);

        Assert.Contains(Samples.Put("new", 500), SmallFolder.Entries(Target));
        Assert.NotNull(running.Find(Key.Of("new")));
    }

    [Theory]
    [InlineData(7001, "U")]
    [InlineData(7001, "??")]
    [InlineData(4, "G")]
    public void An_event_that_is_no_group_of_entries_is_refused_with_its_number(int serializer, string manifest)
    {
        SmallFolder.Append(Data, 8, Samples.Put("k", 1), serializer, manifest);

        var refusal = Assert.ThrowsAny<EntryTableException>(() => Backup());

        Assert.Contains("journal.db: event 8 is", refusal.Message);
        Assert.False(Directory.Exists(Target));
    }

    [Theory]
    [InlineData(8)]
    [InlineData(9)]
    public void A_journal_that_has_lost_an_event_is_refused(int lost)
    {
        for (var number = 8; number <= 10; number++)
            SmallFolder.Append(Data, number, Samples.Put("k", number));
        SmallFolder.InJournal(Data, $"DELETE FROM journal WHERE sequence_number = {lost}");

        var refusal = Assert.Throws<EntryTableException>(() => Backup());

        Assert.Contains($"event {lost} is missing", refusal.Message);
        Assert.False(Directory.Exists(Target));
    }

    [Fact]
    public void The_manifest_names_node_and_files_and_is_read_again()
    {
        var manifest = Backup();

        Assert.Equal("node.example:4053", manifest.Node);
        Assert.Contains("state/CURRENT", manifest.Files.Select(file => file.Name));
        Assert.Equal(["clock", "format"], manifest.Files.TakeLast(2).Select(file => file.Name));
        Assert.All(manifest.Files, file =>
            Assert.Equal(new FileInfo(Path.Combine(Target, file.Name)).Length, file.Size));
        var read = BackupManifest.Read(Target);
        Assert.Equal(manifest.Files, read.Files);
        Assert.Contains(read.Watermarks!.CurrentUntil, time => time is not null);
        Assert.Equal(manifest.Watermarks!.CurrentUntil, read.Watermarks.CurrentUntil);
        Assert.Equal(manifest.Watermarks.CollectedUntil, read.Watermarks.CollectedUntil);
        Assert.Equal(manifest with { Files = [], Watermarks = null }, read with { Files = [], Watermarks = null });
    }

    [Fact]
    public void Only_the_files_of_the_manifest_are_left()
    {
        var manifest = Backup();

        Assert.Equal(
            manifest.Files.Select(file => file.Name).Append(BackupManifest.FileName).Order(),
            Directory.EnumerateFiles(Target, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(Target, file).Replace(Path.DirectorySeparatorChar, '/')).Order());
    }

    [Fact]
    public void The_ceiling_is_read_after_the_last_row()
    {
        using var ceiling = new CeilingFile(new FolderFiles(Data).Clock);
        ceiling.Load();
        var calls = 0;

        Backup(() =>
        {
            ceiling.Save(SmallFolder.Ceiling + Math.Min(++calls, SmallFolder.Rows));
            return false;
        });

        Assert.Equal(SmallFolder.Ceiling + SmallFolder.Rows, CeilingFile.Peek(new FolderFiles(Target).Clock));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(205)]
    public void An_interrupted_backup_leaves_nothing(int call)
    {
        var calls = 0;

        Assert.Throws<OperationCanceledException>(() => Backup(() => ++calls == call));

        Assert.False(Directory.Exists(Target));
    }

    [Fact]
    public void A_disk_that_is_full_in_mid_copy_leaves_an_empty_folder_as_it_was()
    {
        Directory.CreateDirectory(Target);
        var calls = 0;

        Assert.Throws<IOException>(() => Backup(() => ++calls == 6 ? throw new IOException("No space left") : false));

        Assert.Empty(Directory.EnumerateFileSystemEntries(Target));
    }

    [Fact]
    public void A_new_volume_counts_as_empty_and_a_failure_leaves_its_lost_and_found()
    {
        var inTarget = Directory.CreateDirectory(Path.Combine(Target, "lost+found")).FullName;
        var inRestored = Directory.CreateDirectory(Path.Combine(Restored, "lost+found")).FullName;

        Assert.Throws<OperationCanceledException>(() => Backup(isStopped: () => true));
        Assert.Equal([inTarget], Directory.GetFileSystemEntries(Target));
        var entries = Backup().Entries;

        Assert.Throws<OperationCanceledException>(() => Restore(isStopped: () => true));
        Assert.Equal([inRestored], Directory.GetDirectories(Restored));
        Assert.Equal(entries, Restore().Entries);
    }

    [Fact]
    public void A_folder_that_is_not_empty_is_refused_and_left_alone()
    {
        Directory.CreateDirectory(Target);
        File.WriteAllText(Path.Combine(Target, "mine"), "");

        Assert.Contains("is not empty (mine)", Assert.Throws<IOException>(() => Backup()).Message);

        Assert.True(File.Exists(Path.Combine(Target, "mine")));
    }

    [Fact]
    public void A_folder_of_an_older_release_is_refused_with_what_to_do()
    {
        File.WriteAllText(Path.Combine(Data, "format"), "2");

        var refusal = Assert.Throws<IOException>(() => Backup());

        Assert.Contains("was written by an older release: back it up with that release", refusal.Message);
    }

    [Theory]
    [InlineData("format", "is not a complete data folder")]
    [InlineData("journal.db", "journal.db does not exist")]
    [InlineData("state", "state does not exist")]
    [InlineData("clock", "clock does not exist")]
    public void A_folder_that_is_no_data_folder_is_refused(string missing, string message)
    {
        Directory.Move(Path.Combine(Data, missing), FolderOf("away"));

        Assert.Contains(message, Assert.Throws<IOException>(() => Backup()).Message);

        Assert.False(Directory.Exists(Target));
        Assert.False(Path.Exists(Path.Combine(Data, missing)));
    }
}
