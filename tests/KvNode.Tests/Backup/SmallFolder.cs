using KvMessages;
using KvMessages.Wire;
using KvNode.Clock;
using KvNode.Files;
using KvNode.Storage.Rocks;
using KvNode.Storage.Sqlite;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Backup;

/// <summary>A data folder as a node leaves it, made without one.</summary>
internal static class SmallFolder
{
    public const int Rows = 100;
    public const long Ceiling = 1_000_000;

    /// <summary>The last event that the state has.</summary>
    public const long Flushed = 7;

    /// <summary>The columns that a backup reads.</summary>
    private const string Journal =
        """
        CREATE TABLE journal (ordering INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, deleted BIT NOT NULL,
            persistence_id VARCHAR NOT NULL, sequence_number BIGINT NOT NULL, message VARBINARY NOT NULL,
            manifest VARCHAR NULL, identifier INTEGER NULL)
        """;

    public static void Make(string path)
    {
        DataFolder.Open(path).Dispose();
        var files = new FolderFiles(path);
        using (var ceiling = new CeilingFile(files.Clock))
            ceiling.Save(Ceiling);
        File.WriteAllText(files.Address, "node.example:4053");
        InJournal(path, Journal);
        using var table = Table(path);
        table.Apply([.. Enumerable.Range(0, Rows).Select(i => Samples.Put($"k{i}", i + 1))], Flushed);
        table.Flush();
    }

    /// <summary>Adds an event to the state's journal.</summary>
    public static void Append(
        string path, long sequenceNr, Entry entry, int serializer = KvSerializer.Id, string manifest = "G")
    {
        string journal;
        using (var table = Table(path))
            journal = table.Mark.Journal;
        var message = Convert.ToHexString(new KvSerializer(null!).ToBinary(new EntryGroup([entry])));
        InJournal(
            path,
            $"""
            INSERT INTO journal (persistence_id, sequence_number, deleted, identifier, manifest, message)
            VALUES ('{journal}', {sequenceNr}, 0, {serializer}, '{manifest}', x'{message}')
            """);
    }

    public static void InJournal(string path, string statement)
    {
        using var journal = new SqliteFile(new FolderFiles(path).Journal, 1 << 20);
        journal.Execute(statement);
    }

    public static RocksTable Table(string path) =>
        RocksTable.Open(new RocksSettings(
            new FolderFiles(path).State, 1 << 20, 1 << 20, CheckBelow: 0, MustExist: false));

    public static List<Entry> Entries(string path)
    {
        using var table = Table(path);
        using var reader = table.OpenReader();
        using var cursor = reader.Scan(Key.Of("\0"), null);
        var entries = new List<Entry>();
        while (cursor.Next() is { } entry)
            entries.Add(entry);
        return entries;
    }
}
