using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Tells whether the server has lost an event that this run of the node has written or read. A loss is remembered for
/// the rest of the run, because the reopened journal uses the lost events' numbers again. Any thread may ask.
/// </summary>
internal sealed class PostgresJournalLoss
{
    private volatile PostgresJournalEnd? _last;

    /// <summary>Where the journal ended when it was last found to have lost events.</summary>
    private volatile PostgresJournalEnd? _cut;

    /// <summary>False if the journal is kept elsewhere, or has not been read yet.</summary>
    public bool SeesJournal => _last is not null;

    /// <summary>Takes each end that the journal writes or reads, before the state gets that event.</summary>
    public void Record(PostgresJournalEnd end)
    {
        if (_last is { } last && last.Journal == end.Journal && end.SequenceNr < last.SequenceNr)
            _cut = end;
        _last = end;
    }

    /// <returns>A number that no surviving event from before the loss exceeds; null if nothing was lost.</returns>
    /// <remarks>The cut is read last: it is set before a new event can take a lost one's number.</remarks>
    public long? Find(NpgsqlConnection connection) =>
        _last is { } last && !last.IsIn(connection) ? last.SequenceNr : _cut?.SequenceNr;

    /// <summary>Whether no start will replay this event or an earlier one.</summary>
    public bool IsTrimmed(long sequenceNr, NpgsqlConnection connection) =>
        _last is { } last && (last with { SequenceNr = sequenceNr }).IsTrimmedIn(connection);
}
