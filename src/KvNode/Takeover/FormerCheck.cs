using KvNode.Storage;

namespace KvNode.Takeover;

/// <summary>
/// Whether the journal of one partition is whole, and belongs to the entry table: it has all events that the table has
/// not.
/// </summary>
internal sealed class FormerCheck
{
    private readonly EventNumbers _events = new();
    private readonly FlushMark _mark;
    private readonly string _table;
    private readonly string _place;

    /// <param name="mark">How far the table has them.</param>
    /// <param name="table">The table's id.</param>
    /// <param name="place">Where the table is.</param>
    public FormerCheck(FlushMark mark, string table, string place)
    {
        (_mark, _table, _place) = (mark, table, place);
        _events.Begin(mark.SequenceNr);
    }

    private int Partition => _mark.Partition;

    /// <summary>The journal was trimmed.</summary>
    /// <param name="trimmedFor">The table that has the events.</param>
    /// <param name="sequenceNr">The last one of them.</param>
    /// <exception cref="EntryTableException">The node has another table, or an older copy.</exception>
    public void Snapshot(string trimmedFor, long sequenceNr)
    {
        if (trimmedFor != _table)
        {
            throw new EntryTableException(
                $"{_place} was lost or exchanged: the journal's entries went to the table {trimmedFor}, this is "
                + $"'{_table}'. {FormerTable.Cure}");
        }

        if (_mark.SequenceNr < sequenceNr)
        {
            throw new EntryTableException(
                $"{_place} is an older copy: it has the events of partition {Partition} up to {_mark.SequenceNr}, the "
                + $"journal begins behind {sequenceNr}. {FormerTable.Cure}");
        }
    }

    /// <summary>The next event.</summary>
    public void Event(long sequenceNr)
    {
        if (sequenceNr > _mark.SequenceNr)
            _events.Add(sequenceNr);
    }

    /// <summary>The next event, which says that there is none of another number.</summary>
    public void Refusal(long sequenceNr, long refused)
    {
        Event(sequenceNr);
        _events.Refuse(refused);
    }

    /// <param name="sequenceNr">The last one that the journal knows, deleted events included.</param>
    /// <exception cref="EntryTableException">An event was lost, or the journal ends before what the table has.
    /// </exception>
    public void End(long sequenceNr)
    {
        if (_events.FirstLost(sequenceNr) is { } lost)
        {
            throw new EntryTableException(
                $"the journal (journal.db, or the database) is damaged: event {lost} of partition {Partition} is "
                + $"missing, or is none; the last one is {sequenceNr}. {FormerTable.Cure}");
        }

        if (sequenceNr < _mark.SequenceNr)
        {
            throw new EntryTableException(
                $"the journal was lost or is an older copy: it ends with event {sequenceNr} of partition {Partition}, "
                + $"{_place} has its events up to {_mark.SequenceNr}. {FormerTable.Cure}");
        }
    }
}
