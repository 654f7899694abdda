namespace KvMessages.Replica;

/// <summary>
/// A partition's event which records that the journal refused the event with this sequence number. Any other gap in the
/// numbers means that an event was lost.
/// </summary>
/// <param name="SequenceNr">From 1.</param>
public sealed record EventRefused(long SequenceNr);
