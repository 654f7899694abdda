using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.History.HistoryEvents))]

namespace KvNode.History;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class HistoryEvents
{
    [LogEvent(2801)]
    public const string RolledBack =
        "this node has lost data, and is excluded from quorums until it is refilled: {reason}";

    [LogEvent(2802)]
    public const string NotSaved = "cannot check or save the node's history; retrying: {reason}";

    [LogEvent(2803)]
    public const string NodeStopping = "stopping the node: {reason}";

    [LogEvent(2804)]
    public const string FilesLost =
        "stopping the node, whose writes would no longer survive a restart: {reason}. Put the original files back if "
        + "they still exist, and start the node again. Without them it needs a refill from its peers, or a backup: see "
        + "docs/operate/troubleshoot.md";

    [LogEvent(2805)]
    public const string EndNotRecorded =
        "cannot record in the data folder that it may lack acknowledged writes: {reason}. Start the node with its "
        + "original files. Use an empty folder only if the other nodes are ready and hold replicas of its keys";
}
