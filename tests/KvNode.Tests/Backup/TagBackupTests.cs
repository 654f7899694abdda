using KvMessages;
using KvNode.Files;
using KvNode.History;
using KvNode.Restore;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Backup;

/// <summary>What ballots leave in a data folder, through a backup and its restore.</summary>
public sealed class TagBackupTests : BackupTest
{
    private static readonly Version Ballot = Version.Of(500, 0, 0);

    public TagBackupTests() => SmallFolder.Make(Data);

    [Fact]
    public void Lifted_entries_keep_their_tags_and_a_promise_deletes_nothing()
    {
        var (flushed, journaled) = (Samples.Put("k0", 1).Lift(Ballot), Samples.Put("k1", 2).Lift(Ballot));
        using (var table = SmallFolder.Table(Data))
        {
            table.Apply([flushed], SmallFolder.Flushed + 1);
            table.Flush();
        }

        SmallFolder.Append(Data, SmallFolder.Flushed + 2, journaled);
        SmallFolder.Append(Data, SmallFolder.Flushed + 3, Entry.Promise(Key.Of("k2"), Ballot));

        Backup();
        Restore();

        var rows = SmallFolder.Entries(Restored).ToDictionary(entry => entry.Key);
        Assert.All(
            [flushed, journaled, Samples.Put("k2", 3)],
            entry => Assert.Equal((entry, entry.Tag), (rows[entry.Key], rows[entry.Key].Tag)));
    }

    [Theory]
    [InlineData("3")]
    [InlineData("4")]
    [InlineData("6")]
    public void A_restored_folder_has_the_format_of_the_one_that_was_backed_up(string format)
    {
        File.WriteAllText(new FolderFiles(Data).Format, format);

        Backup();
        Restore();

        Assert.Equal(format, FolderFormat.Read(Restored).ToString());
        Assert.Equal(SmallFolder.Entries(Data), SmallFolder.Entries(Restored));
    }

    [Theory]
    [InlineData("5", false)]
    [InlineData("6", true)]
    public void A_backup_with_transactions_points_to_snapshots_and_marks_the_restored_folder(string format, bool has)
    {
        File.WriteAllText(new FolderFiles(Data).Format, format);

        var description = Backup().Describe(Target);
        Restore();

        var restored = new FolderFiles(Restored);
        Assert.Equal(has, description.Contains("akka-kv snapshot save", StringComparison.Ordinal));
        Assert.Equal(has, RestoreRecord.Read(new RestoreFile(restored.Restore).Load())!.Backup!.HasTransactions);
        Assert.Equal(has, HistoryText.Read(new HistoryFile(restored.History).Load()).Origin!.HasTransactions);
    }
}
