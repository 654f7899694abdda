using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Sqlite;
using KvPlatform;
using KvTesting.Platform;
using LinqToDB;
using LinqToDB.Data;

namespace KvNode.Tests.Storage.Sqlite;

public sealed class SqliteJournalDatabaseTests : IDisposable
{
    private const int Normal = 1;
    private const int Extra = 3;

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-sqlite-").FullName;

    private string Journal => Path.Combine(_folder, "journal.db");

    public void Dispose() => TestFiles.DeleteFolder(_folder);

    [Theory]
    [InlineData(true, Extra)]
    [InlineData(false, Normal)]
    public void Its_connections_sync_as_the_durability_says_and_empty_the_drives_cache(bool isSynced, int level)
    {
        using var connection = new DataConnection(Database(isSynced).Options);

        Assert.Equal(level, connection.Execute<int>("PRAGMA synchronous"));
        Assert.Equal(1, connection.Execute<int>("PRAGMA fullfsync"));
    }

    [Theory]
    [InlineData(64L << 20, 4000)]
    [InlineData(1L << 30, 8192)]
    [InlineData(4L << 30, 32_000)]
    [InlineData(1L << 50, 32_000)]
    public void The_log_is_smaller_on_a_small_disk(long diskSize, int pages) =>
        Assert.Equal(pages, SqliteJournalDatabase.LogPagesFor(diskSize));

    [Fact]
    public void The_first_connection_to_a_new_file_sizes_the_log_by_its_disk()
    {
        using var connection = new DataConnection(Database(isSynced: true).Options);

        Assert.Equal(
            SqliteJournalDatabase.LogPagesFor(DiskSpace.Of(_folder).Size),
            connection.Execute<int>("PRAGMA wal_autocheckpoint"));
    }

    [Fact]
    public void Other_connections_empty_the_drives_cache_too_since_closing_one_may_merge_the_log()
    {
        using var file = new SqliteFile(Journal, cacheBytes: 0);

        Assert.Equal("1", file.Text("PRAGMA fullfsync"));
    }

    [Fact]
    public void A_log_that_is_gone_needs_no_sync_but_one_that_cannot_be_opened_is_a_failure()
    {
        var database = Database(isSynced: false);
        using (var connection = new DataConnection(database.Options))
            connection.Execute("CREATE TABLE rows (id)");
        database.Sync();

        Directory.CreateDirectory(Journal + "-wal");

        Assert.Contains("journal.db-wal", Assert.Throws<SyncFailedException>(database.Sync).Message);
    }

    private SqliteJournalDatabase Database(bool isSynced) =>
        new(ProviderName.SQLiteMS, JournalFile.ConnectionTo(Journal) + ";Pooling=False", isSynced);
}
