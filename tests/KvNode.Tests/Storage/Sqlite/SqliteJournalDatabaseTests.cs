using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Sqlite;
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
