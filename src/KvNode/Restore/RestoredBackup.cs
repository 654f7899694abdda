namespace KvNode.Restore;

/// <summary>Whose backup a node was restored from.</summary>
/// <param name="Node">The canonical address of the node that was backed up.</param>
/// <param name="Ring">The identity of its ring; 0 = not known.</param>
/// <param name="Share">Null for a database dump, and for a backup that does not describe its ring.</param>
internal sealed record RestoredBackup(string Node, ulong Ring, BackupShare? Share)
{
    /// <summary>When it was taken, in Unix milliseconds; 0 = not known.</summary>
    public long Time { get; init; }
}
