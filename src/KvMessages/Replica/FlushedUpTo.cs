namespace KvMessages.Replica;

/// <summary>
/// A partition's snapshot: the node's entry table has all events up to the snapshot's sequence number. Recovery replays
/// the later ones.
/// </summary>
/// <param name="TableId">The entry table's id.</param>
public sealed record FlushedUpTo(string TableId);
