using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.History.HistoryEvents))]

namespace KvNode.History;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class HistoryEvents
{
    [LogEvent(2801, "reason")]
    public const string RolledBack = "this node has lost data, and is excluded from quorums until it is refilled: {0}";

    [LogEvent(2802, "reason")]
    public const string NotSaved = "cannot check or save the node's history; retrying: {0}";

    [LogEvent(2803, "reason")]
    public const string NodeStopping = "stopping the node: {0}";
}
