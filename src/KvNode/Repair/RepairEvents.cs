using KvNode.Logging;
using KvNode.Restore;

[assembly: LogsEvents(typeof(KvNode.Repair.RepairEvents))]

namespace KvNode.Repair;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class RepairEvents
{
    [LogEvent(2701, "partitions", "entries")]
    public const string Repaired = "repair of {0} partitions copied {1} entries";

    [LogEvent(2702, "partitions", "reason")]
    public const string RepairIncomplete = "repair incomplete for {0} partitions: {1}";

    [LogEvent(2703, "reason")]
    public const string TombstonesStay = "tombstone collection failed and will be retried: {0}";

    [LogEvent(2711, "bytes")]
    public const string Refilled = "refill complete: fetched {0} bytes; this node counts in all its quorums again";

    [LogEvent(2712, "bytes")]
    public const string CleanedUp = "cleanup complete: deleted {0} bytes from partitions that this node does not own";

    [LogEvent(2713, "reason")]
    public const string TransferWaits = "move or refill is waiting for {0}";

    [LogEvent(2714, "partitions")]
    public const string MajorityLost =
        "{0} partitions cannot be refilled: a majority of their copies is lost, and acknowledged writes may be gone. "
        + "Requests for their keys fail until an operator runs 'pbm kv accept-loss'";

    [LogEvent(2715, "partitions")]
    public const string LossAccepted =
        "data loss accepted by an operator; refilling {0} partitions from the remaining copies";

    [LogEvent(2716, "partitions")]
    public const string MajorityDead =
        "taking over {0} partitions after a majority of their owners was removed by force; acknowledged writes may be "
        + "lost";

    [LogEvent(2721, "members")]
    public const string Merging =
        "restoring a ring: this node fetches its partitions from the other backups once all {0} members are up";

    [LogEvent(2722, "backups", "bytes")]
    public const string Merged = "merged the backups of {0} nodes: fetched {1} bytes";

    [LogEvent(2723, "loss")]
    public const string BackupsMissing =
        "DATA LOSS: {0}. Restore the ring again from a complete set of backups, or run 'pbm kv accept-loss'";

    [LogEvent(2724, "reason")]
    public const string BackupsRefused = "this node does not merge the backups, and serves nothing: {0}";

    [LogEvent(2725)]
    public const string TransactionsMerged = $"the merged backups include transactions. {RestoredBackup.Caveat}";
}
