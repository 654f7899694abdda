using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Migration.MigrationEvents))]

namespace KvNode.Migration;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class MigrationEvents
{
    [LogEvent(2451)]
    public const string MigrationStarted =
        "the data folder {folder} was written by an older release; starting a one-time migration of {bytes} bytes";

    [LogEvent(2452)]
    public const string MigrationProgress = "migrated {row} of {rows} entries";

    [LogEvent(2453)]
    public const string MigrationDone = "migration complete: {rows} entries from the table, {events} from the journals";

    [LogEvent(2454)]
    public const string JournalsMigrated =
        "migration of {table} complete: {events} entries from an older release's journals";
}
