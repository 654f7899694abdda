namespace KvNode.Lifecycle;

/// <summary>
/// Keeps a file from becoming durable before the entries that it vouches for. Whatever saves such a file takes the
/// barrier as a parameter, so that no caller can leave the sync out.
/// </summary>
internal interface IWriteBarrier
{
    /// <summary>Blocks until every entry and purge that this node has applied is durable, and then saves.</summary>
    /// <exception cref="IOException">The journal cannot be synced, or the save has failed.</exception>
    void AfterSync(Action save);
}
