using System.Text.Json.Serialization;

namespace KvNode.Restore;

/// <summary>Whose backup a node was restored from.</summary>
/// <param name="Node">The canonical address of the node that was backed up.</param>
/// <param name="Ring">The identity of its ring; 0 = not known.</param>
/// <param name="Share">Null for a database dump, and for a backup that does not describe its ring.</param>
internal sealed record RestoredBackup(string Node, ulong Ring, BackupShare? Share)
{
    /// <summary>What an operator must know of backups that have <see cref="HasTransactions"/>.</summary>
    public const string Caveat =
        "The backups of different nodes are of different moments, so a ring that is restored from them may hold only "
        + "a part of a transaction that ran while they were taken. Such a restore needs "
        + "--allow-split-transactions. A snapshot ('akka-kv snapshot save') holds only whole transactions: see "
        + "docs/operate/node-backups.md";

    /// <summary>When it was taken, in Unix milliseconds; 0 = not known.</summary>
    public long Time { get; init; }

    /// <summary>What the backup knows of deletions; null if its release did not record that.</summary>
    public BackupWatermarks? Watermarks { get; init; }

    /// <summary>Whether it may hold intents and hidden keys.</summary>
    public bool HasTransactions { get; init; }

    /// <summary>Null unless the node has loaded its <see cref="Share"/> from a snapshot instead.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoadedSnapshot? Snapshot { get; init; }
}
