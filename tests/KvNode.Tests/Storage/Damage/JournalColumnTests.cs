using KvTesting.Platform;
using Microsoft.Data.Sqlite;

namespace KvNode.Tests.Storage.Damage;

/// <summary>
/// Each column of the journal, damaged in one row: as by a flipped bit, an index keeps what was
/// there before.
/// </summary>
public sealed class JournalColumnTests(PreparedFolders prepared) : IClassFixture<PreparedFolders>, IDisposable
{
    /// <summary>The first one that the state has not: the one before it stays for its number.</summary>
    private const string Event =
        """
        WHERE ordering = (SELECT MIN(ordering) FROM journal
            WHERE sequence_number > (SELECT MIN(sequence_number) FROM journal))
        """;
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-damaged-").FullName;

    public void Dispose() => TestFiles.DeleteFolder(_folder);

    [Theory]
    [InlineData("deleted = 1")]
    [InlineData("deleted = 2")]
    [InlineData("deleted = x''")]
    [InlineData("sequence_number = sequence_number + 1")]
    [InlineData("sequence_number = sequence_number - 1")]
    [InlineData("sequence_number = 9223372036854775807")]
    [InlineData("sequence_number = 'x'")]
    [InlineData("persistence_id = 'replica-999'")]
    [InlineData("persistence_id = persistence_id || '0'")]
    [InlineData("persistence_id = x''")]
    [InlineData("ordering = ordering + 1000000")]
    [InlineData("manifest = 'U'")]
    [InlineData("manifest = 'R'")]
    [InlineData("manifest = 'PG'")]
    [InlineData("manifest = '?'")]
    [InlineData("manifest = NULL")]
    [InlineData("identifier = 4")]
    [InlineData("identifier = 17")]
    [InlineData("identifier = -2")]
    [InlineData("identifier = 7000")]
    [InlineData("identifier = NULL")]
    [InlineData("message = x''")]
    [InlineData("message = zeroblob(length(message))")]
    public async Task An_event_that_can_no_longer_be_found_or_read_is_refused(string damage) =>
        Assert.StartsWith("refused: ", await Outcome($"UPDATE journal SET {damage} {Event}"));

    [Theory]
    [InlineData("created = -1")]
    [InlineData("created = 'x'")]
    [InlineData("tags = 'x'")]
    [InlineData("writer_uuid = NULL")]
    [InlineData("writer_uuid = 'x'")]
    public async Task Columns_that_nobody_reads_do_no_harm(string damage) =>
        Assert.Equal(DamagedNode.NothingLost, await Outcome($"UPDATE journal SET {damage} {Event}"));

    [Fact]
    public async Task A_row_that_is_gone_is_refused() =>
        Assert.StartsWith("refused: ", await Outcome($"DELETE FROM journal {Event}"));

    private async Task<string> Outcome(string damage)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, Path.GetRandomFileName())).FullName;
        new StoredFiles(prepared.Merged).CopyTo(folder);
        var database = StoredFiles.ConnectionTo(new StoredFiles(folder).Path("journal.db"));
        Execute(
            database,
            """
            CREATE TABLE hidden AS SELECT * FROM sqlite_master WHERE name = 'journal_uq';
            PRAGMA writable_schema = ON;
            DELETE FROM sqlite_master WHERE name = 'journal_uq';
            """);
        Assert.Equal(1, Execute(database, damage));
        Execute(
            database,
            """
            PRAGMA writable_schema = ON;
            INSERT INTO sqlite_master SELECT * FROM hidden;
            DROP TABLE hidden;
            """);
        return await DamagedNode.Outcome(folder, "journal.db");
    }

    /// <returns>How many rows were changed.</returns>
    private static int Execute(string database, string statements)
    {
        using var connection = new SqliteConnection(database);
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = statements;
        return command.ExecuteNonQuery();
    }
}
