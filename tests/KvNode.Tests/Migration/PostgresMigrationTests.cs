using KvNode.Migration;
using KvNode.Storage.Postgres;
using KvNode.Storage.Sqlite;
using KvNode.Tests.Storage;
using KvTesting.Postgres;
using KvTesting.Releases;

namespace KvNode.Tests.Migration;

/// <summary>The rows of <see cref="ReleasedFolder"/>, in the PostgreSQL tables that commit 14a8683 made.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresMigrationTests : IDisposable
{
    private const string Journal =
        """
        CREATE TABLE journal (
            ordering BIGSERIAL PRIMARY KEY, created BIGINT NOT NULL, deleted BOOLEAN NOT NULL,
            persistence_id VARCHAR(255) NOT NULL, sequence_number BIGINT NOT NULL, message BYTEA NOT NULL,
            tags VARCHAR(100), manifest VARCHAR(500), identifier INTEGER, writer_uuid VARCHAR(128),
            CONSTRAINT journal_uq UNIQUE (persistence_id, sequence_number))
        """;

    private const string Snapshot =
        """
        CREATE TABLE snapshot (
            persistence_id VARCHAR(255) NOT NULL, sequence_number BIGINT NOT NULL, created BIGINT NOT NULL,
            snapshot BYTEA, manifest VARCHAR(500), serializer_id INTEGER,
            CONSTRAINT "PK_snapshot" PRIMARY KEY (persistence_id, sequence_number))
        """;

    /// <summary>Only a connection that the schema's lock has admitted is checked for a lost flush.</summary>
    private const string RequireLock =
        """
        CREATE FUNCTION require_lock() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            ASSERT EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()), 'no lock';
            RETURN NULL;
        END $$
        """;

    private readonly string _data = Directory.CreateTempSubdirectory("kv-migration-").FullName;
    private readonly PostgresTableSettings _database = new(PostgresServer.Shared.ConnectionString, "released");

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task A_schema_is_served_whole_at_the_first_start_and_at_the_next()
    {
        ReleasedFolder.Extract(_data);
        CopyTable();
        CopyJournals();
        foreach (var file in Directory.GetFiles(_data, "*.db*"))
            File.Delete(file);

        for (var start = 1; start <= 2; start++)
        {
            await using var node = await PostgresNode.Start(
                _data, _database.ConnectionString, $"kv.storage.postgres.schema={_database.Schema}");
            var url = new Uri($"http://127.0.0.1:{node.Host.HttpPort}");
            Assert.Equal(ReleasedFolder.Entries, await ReleasedFolder.Read(url));
        }
    }

    private void CopyTable()
    {
        using var format2 = new Format2Table(Path.Combine(_data, "entries.db"), checkBelow: 0);
        using var table = PostgresEntryTable.Open(_database);
        using var writer = table.OpenWriter();
        writer.Mark(format2.Marks);
        writer.Merge([.. format2.Read(0).Select(row => row.Item2).OrderBy(entry => entry.Key)]);
        using var session = new PostgresSession(_database);
        session.Execute($"UPDATE meta SET value = '{format2.Id}' WHERE name = 'id'");
        session.Execute("DROP TABLE entry_stamp, entry_branch");
    }

    private void CopyJournals()
    {
        using var file = new SqliteFile(Path.Combine(_data, "journal.db"), cacheBytes: 0);
        using var session = new PostgresSession(_database);
        session.Execute(Journal);
        session.Execute(Snapshot);
        session.Execute(RequireLock);
        session.Execute("CREATE TRIGGER fenced BEFORE UPDATE OR DELETE ON journal EXECUTE FUNCTION require_lock()");
        Copy("journal", "'DEFAULT', created, quote(deleted || ''), quote(persistence_id), sequence_number, "
            + $"{Bytes("message")}, quote(tags), quote(manifest), quote(identifier), quote(writer_uuid)");
        Copy("snapshot", "quote(persistence_id), sequence_number, created, "
            + $"{Bytes("snapshot")}, quote(manifest), quote(serializer_id)");

        void Copy(string table, string literals)
        {
            var rows = file.Text($"SELECT group_concat('(' || concat_ws(', ', {literals}) || ')') FROM {table}");
            session.Execute($"INSERT INTO {table} VALUES {rows}");
        }

        static string Bytes(string column) => $@"quote('\x' || hex({column}))";
    }
}
