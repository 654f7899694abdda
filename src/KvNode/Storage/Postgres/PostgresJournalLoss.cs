using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Tells whether the server has lost an event that this run of the node has written or read. A loss is remembered for
/// the rest of the run, because the reopened journal uses the lost events' numbers again. Any thread may ask.
/// </summary>
/// <remarks>
/// With <c>async</c> durability, the node flushes the entries of lost events from its memory. Until then, saves that
/// vouch for entries fail, and so do answers to exchanges. Those entries reach the table and the index in separate
/// commits, which no replay brings together, so each such write first marks the index as stale.
/// </remarks>
internal sealed class PostgresJournalLoss
{
    private volatile PostgresJournalEnd? _last;

    /// <summary>Whether the journal was reopened with an earlier end than it had before.</summary>
    private volatile bool _wasCut;

    /// <summary>False if the journal is kept elsewhere, or has not been read yet.</summary>
    public bool SeesJournal => _last is not null;

    /// <summary>Takes each end that the journal writes or reads, before the state gets that event.</summary>
    public void Record(PostgresJournalEnd end)
    {
        if (_last is { } last && last.Journal == end.Journal && end.SequenceNr < last.SequenceNr)
            _wasCut = true;
        _last = end;
    }

    /// <remarks>The cut is read last: it is set before a new event can take a lost one's number.</remarks>
    public bool HasLostEvents(NpgsqlConnection connection) => (_last is { } last && !last.IsIn(connection)) || _wasCut;
}
