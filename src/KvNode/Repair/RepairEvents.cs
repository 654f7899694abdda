using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Repair.RepairEvents))]

namespace KvNode.Repair;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class RepairEvents
{
    [LogEvent(2701, "partitions", "entries")]
    public const string Repaired = "a repair of {0} partitions has copied {1} entries";

    [LogEvent(2702, "partitions", "reason")]
    public const string RepairIncomplete = "{0} partitions were not repaired with all nodes: {1}";

    [LogEvent(2703, "reason")]
    public const string TombstonesStay = "old tombstones are removed later: {0}";

    [LogEvent(2711, "bytes")]
    public const string Refilled = "this node is refilled with {0} bytes, and counts in all its quorums again";

    [LogEvent(2712, "bytes")]
    public const string CleanedUp = "this node holds only its share again, and has shed {0} bytes";

    [LogEvent(2713, "reason")]
    public const string TransferWaits = "a move or a refill waits for {0}";

    [LogEvent(2714, "partitions")]
    public const string MajorityLost =
        "{0} partitions cannot be refilled: a majority of their copies is lost, and acknowledged writes may be gone. "
        + "Their requests fail until an operator runs 'pbm kv accept-loss'";

    [LogEvent(2715, "partitions")]
    public const string LossAccepted =
        "an operator has accepted the loss: {0} partitions are refilled from the copies that are left";

    [LogEvent(2716, "partitions")]
    public const string MajorityDead =
        "this node takes over {0} partitions of which most owners were removed by force: acknowledged writes may be "
        + "lost";
}
