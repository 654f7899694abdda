using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Migration.MigrationEvents))]

namespace KvNode.Migration;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class MigrationEvents
{
    [LogEvent(2451, "folder", "bytes")]
    public const string TakeoverBegins =
        "the data folder {0} is of an older release: its {1} bytes are taken over, which happens once";

    [LogEvent(2452, "row", "rows")]
    public const string TakeoverProgress = "{0} of {1} entries are taken over";

    [LogEvent(2453, "rows", "events")]
    public const string TakeoverDone = "all is taken over: {0} entries of the table, {1} of the journals";

    [LogEvent(2454, "table", "events")]
    public const string JournalsTakenOver = "{0} has {1} entries more, which only the journals of an older release had";
}
