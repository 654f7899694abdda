using System.Runtime.Versioning;
using KvNode.Files;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Backup;

/// <summary>A backup from the files is complete or fails, whatever another process does to the state.</summary>
public sealed class StateCopyTests : BackupTest
{
    public StateCopyTests() => SmallFolder.Make(Data);

    private string State => new FolderFiles(Data).State;

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void A_file_that_is_missing_or_cut_short_fails_the_backup(bool isRunning, bool isMissing)
    {
        using var running = SmallFolder.Table(Data);
        if (!isRunning)
            running.Dispose();
        var rows = new DirectoryInfo(State).GetFiles("*.sst").MaxBy(file => file.Length)!;
        if (isMissing)
            rows.Delete();
        else
            File.WriteAllBytes(rows.FullName, File.ReadAllBytes(rows.FullName)[..^1]);

        Assert.Contains(rows.Name, Assert.ThrowsAny<EntryTableException>(() => Backup()).Message);
    }

    [Fact]
    public async Task A_state_that_flushes_and_compacts_all_the_time_is_read_whole()
    {
        using var running = SmallFolder.Table(Data);
        var added = 0;
        var writing = Task.Run(() =>
        {
            for (var i = 1; i <= 200; i++)
            {
                // The flushes overlap, so compactions replace their files.
                running.Apply([Samples.Put("k0", 100 + i), Samples.Put($"new{i}", 1)], SmallFolder.Flushed + i);
                running.Flush();
                Volatile.Write(ref added, i);
            }
        });

        try
        {
            do
            {
                var flushed = SmallFolder.Rows + Volatile.Read(ref added);
                Assert.InRange(Backup().Entries, flushed, long.MaxValue);
                Directory.Delete(Target, recursive: true);
            }
            while (!writing.IsCompleted);
        }
        finally
        {
            await writing;
        }
    }

    [Fact]
    public void The_reader_changes_nothing_in_the_folder()
    {
        var before = Listing();
        using var links = new FrozenState(State, FolderOf("own"), maxHandles: 100);
        var settings = new RocksSettings(State, 1 << 20, 1 << 20, CheckBelow: 0, MustExist: false) { Frozen = links };

        using (var read = RocksTable.OpenToRead(settings))
            Assert.Equal(SmallFolder.Flushed, read.Mark.SequenceNr);

        Assert.Equal(before, Listing());
    }

    [Fact, OnlyOn(Systems.Unix), UnsupportedOSPlatform("windows")]
    public void A_backup_inside_the_node_is_private_and_leaves_the_rights_of_its_files_alone()
    {
        const UnixFileMode Shared = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        using var running = SmallFolder.Table(Data);
        var rows = new DirectoryInfo(State).GetFiles("*.sst").MaxBy(file => file.Length)!.FullName;
        File.SetUnixFileMode(rows, Shared);

        Backup(running: running);

        Assert.Equal(Shared, File.GetUnixFileMode(rows));
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            File.GetUnixFileMode(new FolderFiles(Target).State));
    }

    [Fact]
    public void A_state_that_lacks_trimmed_events_is_refused()
    {
        SmallFolder.Append(Data, SmallFolder.Flushed + 5, Samples.Put("k", 1));
        SmallFolder.InJournal(Data, "UPDATE journal SET deleted = 1");

        Assert.Contains("event 8 is missing", Assert.Throws<EntryTableException>(() => Backup()).Message);
    }

    [Fact]
    public void The_journal_of_another_state_is_refused()
    {
        SmallFolder.Append(Data, SmallFolder.Flushed + 1, Samples.Put("k", 1));
        SmallFolder.InJournal(Data, "UPDATE journal SET persistence_id = 'journal-other-1'");

        Assert.Contains("is not the journal of", Assert.Throws<EntryTableException>(() => Backup()).Message);
    }

    private List<(string, long)> Listing() =>
        [.. new DirectoryInfo(State).GetFiles().Select(file => (file.Name, file.Length)).Order()];
}
