using KvNode.Storage;

namespace KvNode.Migration;

/// <summary>
/// Checks that a partition's journal belongs to the entry table and holds every event that the table lacks.
/// </summary>
internal sealed class Format2Check
{
    private readonly EventNumbers _events = new();
    private readonly FlushMark _checkpoint;
    private readonly string _table;
    private readonly string _place;

    /// <param name="checkpoint">The table's position in the partition's journal.</param>
    /// <param name="table">The table's id.</param>
    /// <param name="place">The table's location, for error messages.</param>
    public Format2Check(FlushMark checkpoint, string table, string place)
    {
        _checkpoint = checkpoint;
        _table = table;
        _place = place;
        _events.Begin(checkpoint.SequenceNr);
    }

    private int Partition => _checkpoint.Partition;

    /// <summary>Checks a snapshot, which records that the journal was trimmed.</summary>
    /// <param name="trimmedFor">The id of the table that received the trimmed events.</param>
    /// <param name="sequenceNr">The last trimmed event.</param>
    /// <exception cref="EntryTableException">The node has another table, or an older copy.</exception>
    public void Snapshot(string trimmedFor, long sequenceNr)
    {
        if (trimmedFor != _table)
        {
            throw new EntryTableException(
                $"{_place} was lost or replaced: the journal was flushed to table {trimmedFor}, but this is table "
                + $"'{_table}'. {Format2Table.Cure}");
        }

        if (_checkpoint.SequenceNr < sequenceNr)
        {
            throw new EntryTableException(
                $"{_place} is an older copy: it has the events of partition {Partition} up to "
                + $"{_checkpoint.SequenceNr}, but the journal begins after {sequenceNr}. {Format2Table.Cure}");
        }
    }

    /// <summary>Records the next event.</summary>
    public void Event(long sequenceNr)
    {
        if (sequenceNr > _checkpoint.SequenceNr)
            _events.Add(sequenceNr);
    }

    /// <summary>Records the next event, which states that the journal refused another one.</summary>
    public void Refusal(long sequenceNr, long refused)
    {
        Event(sequenceNr);
        _events.Refuse(refused);
    }

    /// <param name="sequenceNr">The journal's highest sequence number, counting deleted events.</param>
    /// <exception cref="EntryTableException">An event was lost, or the table is ahead of the journal.</exception>
    public void End(long sequenceNr)
    {
        if (_events.FirstLost(sequenceNr) is { } lost)
        {
            throw new EntryTableException(
                $"the journal (journal.db, or the database) is damaged: event {lost} of partition {Partition} is "
                + $"missing or invalid; the last event is {sequenceNr}. {Format2Table.Cure}");
        }

        if (sequenceNr < _checkpoint.SequenceNr)
        {
            throw new EntryTableException(
                $"the journal was lost or is an older copy: it ends with event {sequenceNr} of partition {Partition}, "
                + $"but {_place} has events up to {_checkpoint.SequenceNr}. {Format2Table.Cure}");
        }
    }
}
