using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.History.HistoryEvents))]

namespace KvNode.History;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class HistoryEvents
{
    [LogEvent(2801, "reason")]
    public const string RolledBack = "this node has lost data, and counts in no quorum until it is refilled: {0}";

    [LogEvent(2802, "reason")]
    public const string NotSaved = "the node's history cannot be checked or saved; retrying: {0}";

    [LogEvent(2803, "reason")]
    public const string CannotGoOn = "the node stops: {0}";
}
