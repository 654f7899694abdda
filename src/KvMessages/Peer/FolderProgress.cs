namespace KvMessages.Peer;

/// <summary>How far a node's data has durably come. A node whose past lacks this point was rolled back.</summary>
/// <param name="Incarnation">The node's incarnation in the ring, which stands for one data folder.</param>
/// <param name="Run">When the node was started, in Unix milliseconds. It names the run.</param>
/// <param name="Journal">The number of the node's journal.</param>
/// <param name="Event">The last synced event of that journal.</param>
public sealed record FolderProgress(long Incarnation, long Run, long Journal, long Event);
