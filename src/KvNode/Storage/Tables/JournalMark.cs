namespace KvNode.Storage;

/// <summary>The position of an <see cref="IDirectTable"/> in its journal.</summary>
/// <param name="Journal">The journal's persistence id.</param>
/// <param name="SequenceNr">The table holds all events up to this one; 0 = none, <see cref="Unknown"/> = all events
/// that were trimmed from the journal.</param>
public sealed record JournalMark(string Journal, long SequenceNr)
{
    public const long Unknown = -1;
}
