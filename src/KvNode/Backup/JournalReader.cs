using System.Runtime.Serialization;
using KvMessages.Wire;
using KvNode.History;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Sqlite;

namespace KvNode.Backup;

/// <summary>
/// Reads a snapshot of a node's journal, taken at construction, whether or not the node runs. The journal holds only
/// unflushed events and those being trimmed, so the read transaction is short and the write-ahead log grows little
/// meanwhile.
/// </summary>
internal sealed class JournalReader : IDisposable
{
    private const long Cache = 8 << 20;

    private readonly SqliteFile _file;

    /// <exception cref="EntryTableException">The file cannot be opened, or is no journal.</exception>
    public JournalReader(string path)
    {
        _file = new SqliteFile(path, Cache);
        try
        {
            _file.Execute("BEGIN");
            // The first read of the transaction fixes the snapshot.
            IsEmpty = _file.Text("SELECT count(*) FROM sqlite_master WHERE name = 'journal'") == "0";
        }
        catch
        {
            _file.Dispose();
            throw;
        }
    }

    /// <summary>True if no node has ever written to the journal.</summary>
    private bool IsEmpty { get; }

    /// <inheritdoc cref="JournalOwner.Names(string)"/>
    public IReadOnlyList<string> Names() => JournalOwner.Names(_file);

    /// <summary>Returns the events that the state may lack, in order, with their sequence numbers.</summary>
    /// <remarks>Promises are left out. A restored node counts as one that has lost its data, and so its promises.
    /// </remarks>
    /// <param name="state">The state's checkpoint, read after this reader was created.</param>
    /// <param name="place">The state's location, for error messages.</param>
    /// <exception cref="EntryTableException">An event is damaged, or was lost.</exception>
    public IEnumerable<(long SequenceNr, EntryGroup Group)> Read(JournalMark state, string place)
    {
        if (IsEmpty)
            yield break;
        var check = new RecoveryCheck(state, place);
        using var events = _file.Prepare(
            $"""
            SELECT sequence_number, identifier, manifest, message FROM journal
            WHERE persistence_id = '{state.Journal}' AND deleted = 0 ORDER BY sequence_number
            """);
        while (events.Step())
        {
            if (check.TryAdvance(events.Int64(0)))
                yield return (events.Int64(0), ReadGroup(events));
        }

        // Throws if the state lacks events that were trimmed. A state that is ahead of the snapshot is fine.
        using var last = _file.Prepare(
            $"SELECT ifnull(max(sequence_number), 0) FROM journal WHERE persistence_id = '{state.Journal}'");
        last.Step();
        _ = check.IsWhole(last.Int64(0));
    }

    public void Dispose() => _file.Dispose();

    private EntryGroup ReadGroup(SqliteQuery row)
    {
        try
        {
            if (row.Int64(1) == KvSerializer.Id
                && KvSerializer.Read(row.Blob(3).ToArray(), row.Text(2)) is EntryGroup group)
                return new EntryGroup([.. group.Entries.Where(entry => !entry.IsPromise)]);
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
