using KvNode.Logging;
using KvNode.Restore;

[assembly: LogsEvents(typeof(KvNode.Repair.RepairEvents))]

namespace KvNode.Repair;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class RepairEvents
{
    [LogEvent(2701)]
    public const string Repaired = "repair of {partitions} partitions copied {entries} entries";

    [LogEvent(2702)]
    public const string RepairIncomplete = "repair incomplete for {partitions} partitions: {reason}";

    [LogEvent(2703)]
    public const string TombstonesStay = "tombstone collection failed and will be retried: {reason}";

    [LogEvent(2711)]
    public const string Refilled = "refill complete: fetched {bytes} bytes; this node counts in all its quorums again";

    [LogEvent(2712)]
    public const string CleanedUp =
        "cleanup complete: deleted {bytes} bytes from partitions that this node does not own";

    [LogEvent(2713)]
    public const string TransferWaits = "move or refill is waiting for {reason}";

    [LogEvent(2714)]
    public const string MajorityLost =
        "{partitions} partitions cannot be refilled: a majority of their copies is lost, and acknowledged writes may "
        + "be gone. Requests for their keys fail until an operator runs 'pbm kv accept-loss'";

    [LogEvent(2715)]
    public const string LossAccepted =
        "data loss accepted by an operator; refilling {partitions} partitions from the remaining copies";

    [LogEvent(2716)]
    public const string MajorityDead =
        "taking over {partitions} partitions after a majority of their owners was removed by force; acknowledged "
        + "writes may be lost";

    [LogEvent(2721)]
    public const string Merging =
        "restoring a ring: this node fetches its partitions from the other backups once all {members} members are up";

    [LogEvent(2722)]
    public const string Merged = "merged the backups of {backups} nodes: fetched {bytes} bytes";

    [LogEvent(2723)]
    public const string BackupsMissing =
        "DATA LOSS: {loss}. Restore the ring again from a complete set of backups, or run 'pbm kv accept-loss'";

    [LogEvent(2724)]
    public const string BackupsRefused = "this node does not merge the backups, and serves nothing: {reason}";

    [LogEvent(2725)]
    public const string TransactionsMerged = $"the merged backups include transactions. {RestoredBackup.Caveat}";

    [LogEvent(2726)]
    public const string SnapshotRefused = "this node does not found the ring, and serves nothing: {reason}";
}
