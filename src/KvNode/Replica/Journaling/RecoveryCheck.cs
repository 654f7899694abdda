using KvNode.Storage;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Checks that a journal has no gaps and matches the state. Each holds data that the other lacks, so if either were
/// missing or incomplete, the node would silently serve only part of its data.
/// </summary>
/// <param name="checkpoint">The state's position in the journal when recovery begins.</param>
/// <param name="place">The state's location, for error messages.</param>
internal sealed class RecoveryCheck(JournalMark checkpoint, string place)
{
    private const string Cure = Remedies.PutBack;

    /// <summary>The last event that the state held before the replay.</summary>
    private long _before = checkpoint.SequenceNr;

    private long _last = checkpoint.SequenceNr;

    /// <summary>Advances to this event; returns false if the state already has it.</summary>
    /// <exception cref="EntryTableException">An earlier event is missing.</exception>
    public bool TryAdvance(long sequenceNr)
    {
        // A state that does not track its position holds everything before the journal's first event.
        if (_last == JournalMark.Unknown)
            _before = _last = sequenceNr - 1;
        if (sequenceNr <= _last)
            return false;
        if (sequenceNr > _last + 1)
            throw Lost(sequenceNr);
        _last = sequenceNr;
        return true;
    }

    /// <summary>Checks the end of the journal, after all events are read.</summary>
    /// <param name="sequenceNr">The journal's highest sequence number, counting deleted events.</param>
    /// <returns>False when the state has more events than the journal ever had.</returns>
    /// <exception cref="EntryTableException">The journal has lost events that the state lacks.</exception>
    public bool IsWhole(long sequenceNr) =>
        _last == JournalMark.Unknown || (sequenceNr <= _last ? sequenceNr == _last : throw Lost(sequenceNr));

    /// <summary>The error for a journal that ends before the state does. Reading it again would not help.</summary>
    public TableStoppedException TooOld(long sequenceNr) => new(
        $"the journal was lost or is an older copy: it ends with event {sequenceNr}, but {place} has events up to "
        + $"{_last}. {Cure}");

    private EntryTableException Lost(long sequenceNr) => new(
        $"the journal (journal.db, segments, or the database) is damaged: event {_last + 1} is missing, and the last "
        + $"event found is {sequenceNr}; {place} has events up to {_before}. {Cure}");
}
