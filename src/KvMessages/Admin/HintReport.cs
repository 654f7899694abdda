namespace KvMessages.Admin;

/// <summary>Counts a node's hints: the writes that it keeps for replicas that missed them.</summary>
/// <param name="Stored">Since the start.</param>
/// <param name="Delivered">Hints whose target now has the entry or a newer one.</param>
/// <param name="Dropped">Hints that were never delivered; reads and repairs must make up for them.</param>
/// <param name="Pending">One item for each peer that has hints waiting.</param>
public sealed record HintReport(long Stored, long Delivered, long Dropped, IReadOnlyList<PendingHints> Pending);

/// <param name="Peer">Its name in the ring.</param>
/// <param name="Bytes">On the disk.</param>
/// <param name="OldestAt">No hint is older, in milliseconds since the Unix epoch.</param>
public sealed record PendingHints(string Peer, int Count, long Bytes, long? OldestAt);
