using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Migration.MigrationEvents))]

namespace KvNode.Migration;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class MigrationEvents
{
    [LogEvent(2451, "folder", "bytes")]
    public const string MigrationStarted =
        "the data folder {0} was written by an older release; starting a one-time migration of {1} bytes";

    [LogEvent(2452, "row", "rows")]
    public const string MigrationProgress = "migrated {0} of {1} entries";

    [LogEvent(2453, "rows", "events")]
    public const string MigrationDone = "migration complete: {0} entries from the table, {1} from the journals";

    [LogEvent(2454, "table", "events")]
    public const string JournalsMigrated = "migration of {0} complete: {1} entries from an older release's journals";
}
