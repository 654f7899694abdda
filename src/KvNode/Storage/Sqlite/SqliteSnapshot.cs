using System.Runtime.Serialization;
using KvMessages.Wire;
using KvNode.Storage.Journals;

namespace KvNode.Storage.Sqlite;

/// <summary>
/// A snapshot of <c>journal.db</c>, taken at construction, whether or not its node runs. The journal holds only
/// unflushed events and those being trimmed, so the read transaction is short and the write-ahead log grows little
/// meanwhile.
/// </summary>
internal sealed class SqliteSnapshot : IJournalSnapshot
{
    private const long Cache = 8 << 20;

    private readonly SqliteFile _file;

    /// <summary>True if no node has ever written to the journal.</summary>
    private readonly bool _isEmpty;

    /// <exception cref="EntryTableException">The file cannot be opened, or is no journal.</exception>
    public SqliteSnapshot(string path)
    {
        _file = new SqliteFile(path, Cache);
        try
        {
            _file.Execute("BEGIN");
            // The first read of the transaction fixes the snapshot.
            _isEmpty = _file.Text("SELECT count(*) FROM sqlite_master WHERE name = 'journal'") == "0";
        }
        catch
        {
            _file.Dispose();
            throw;
        }
    }

    public IReadOnlyList<string> Names()
    {
        var names = new List<string>();
        if (_isEmpty)
            return names;
        using var query = _file.Prepare(
            $"SELECT DISTINCT persistence_id FROM journal WHERE persistence_id GLOB '{JournalName.Prefix}*'");
        while (query.Step())
            names.Add(query.Text(0));
        return names;
    }

    public IEnumerable<(long SequenceNr, EntryGroup Group)> Events(string journal, long after)
    {
        if (_isEmpty)
            yield break;
        using var events = _file.Prepare(
            """
            SELECT sequence_number, identifier, manifest, message FROM journal
            WHERE persistence_id = ? AND sequence_number > ? AND deleted = 0 ORDER BY sequence_number
            """);
        events.Bind(1, journal);
        events.Bind(2, after);
        while (events.Step())
            yield return (events.Int64(0), ReadGroup(events));
    }

    public long Highest(string journal)
    {
        if (_isEmpty)
            return 0;
        using var last = _file.Prepare("SELECT ifnull(max(sequence_number), 0) FROM journal WHERE persistence_id = ?");
        last.Bind(1, journal);
        last.Step();
        return last.Int64(0);
    }

    public void Dispose() => _file.Dispose();

    private EntryGroup ReadGroup(SqliteQuery row)
    {
        try
        {
            if (row.Int64(1) == KvSerializer.Id
                && KvSerializer.Read(row.Blob(3).ToArray(), row.Text(2)) is EntryGroup group)
                return group;
        }
        catch (SerializationException e)
        {
            throw new TableDamagedException($"{_file.Path}: event {row.Int64(0)} is damaged: {e.Message}", e);
        }

        throw new EntryTableException(
            $"{_file.Path}: event {row.Int64(0)} is not a group of entries (serializer {row.Int64(1)}, manifest "
            + $"'{row.Text(2)}'): a newer release may have written it");
    }
}
