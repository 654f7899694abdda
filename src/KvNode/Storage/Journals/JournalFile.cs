using KvMessages.Wire;
using KvNode.Storage.Sqlite;
using KvPlatform;
using Microsoft.Data.Sqlite;

namespace KvNode.Storage.Journals;

/// <summary>Prepares the journal's SQLite file before the persistence plugin opens it.</summary>
internal static class JournalFile
{
    /// <summary>The page cache for the integrity check, in bytes.</summary>
    private const long Cache = 8 << 20;

    /// <summary>
    /// The plugin's table, with the columns that it expects and the only index that a single actor needs. The plugin's
    /// own indexes would double the pages written per commit.
    /// </summary>
    private static readonly string[] Table =
    [
        """
        CREATE TABLE IF NOT EXISTS journal (
            ordering INTEGER NOT NULL PRIMARY KEY, created INTEGER NOT NULL, deleted BIT NOT NULL,
            persistence_id NVARCHAR(255) NOT NULL, sequence_number INTEGER NOT NULL, message VARBINARY NOT NULL,
            tags NVARCHAR(100), manifest NVARCHAR(500), identifier INTEGER, writer_uuid NVARCHAR(128))
        """,
        "CREATE UNIQUE INDEX IF NOT EXISTS journal_uq ON journal (persistence_id, sequence_number)",
    ];

    /// <summary>Builds the plugin's connection string, escaping any delimiters in the path.</summary>
    public static string ConnectionTo(string path) =>
        new SqliteConnectionStringBuilder { DataSource = path }.ConnectionString;

    /// <summary>
    /// Creates the file if necessary, checks it and sets WAL mode, which persists in the file and has no plugin
    /// setting. In WAL mode a commit takes one sync, and readers do not block writers.
    /// </summary>
    /// <remarks>
    /// Closing the only connection syncs and merges the log. Recovery relies on that: a killed process may have left an
    /// unsynced commit, which a loss of power must not take after the state has applied it.
    /// </remarks>
    /// <param name="isSynced">Whether every commit was synced. Only then does a hole in the log prove damage.</param>
    /// <exception cref="EntryTableException">It cannot be used, or is damaged.</exception>
    public static void Prepare(string path, bool isSynced)
    {
        DiskSync.CreateFolder(Path.GetDirectoryName(path)!);
        if (isSynced)
            WriteAheadLogCheck.Run(path);
        using var file = new SqliteFile(path, Cache);
        // Pages keep SQLite's default of 4 KiB: larger ones would speed up large values, but slow small commits.
        if (file.Text("PRAGMA journal_mode=WAL") is var mode and not "wal")
            throw new EntryTableException($"cannot use {path}: its journal mode is '{mode}' and cannot be set to WAL");
        // Check the index against the rows: recovery would silently skip an event that the index lacks.
        if (file.Text("PRAGMA integrity_check(1)") is var found and not "ok")
        {
            throw new TableDamagedException($"{path} is damaged: {found}. {Remedies.Restore}");
        }

        foreach (var statement in Table)
            file.Execute(statement);
    }

    /// <summary>Creates the file with the rows that the plugin would have left. They are synced.</summary>
    /// <param name="trimmed">The last deleted event. The plugin keeps its row, and goes on from its number.</param>
    /// <exception cref="EntryTableException">The file is incomplete.</exception>
    public static void Fill(
        string path, string journal, long trimmed, IEnumerable<(long SequenceNr, EntryGroup Group)> events)
    {
        Prepare(path, isSynced: false);
        using var file = new SqliteFile(path, Cache);
        file.Execute("PRAGMA synchronous=FULL");
        file.Execute("BEGIN");
        using var insert = file.Prepare(
            $"""
            INSERT INTO journal
                (created, persistence_id, deleted, sequence_number, manifest, message, identifier, writer_uuid)
            VALUES (0, ?, ?, ?, ?, ?, {KvSerializer.Id}, 'segments')
            """);
        insert.Bind(1, journal);
        foreach (var (number, group) in trimmed > 0 ? events.Prepend((trimmed, new EntryGroup([]))) : events)
        {
            insert.Bind(2, number == trimmed ? 1 : 0);
            insert.Bind(3, number);
            insert.Bind(4, MessageFormat.ManifestOf(group));
            insert.Bind(5, GroupFormat.Write(group));
            insert.Run();
        }

        file.Execute("COMMIT");
    }
}
