using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Replica.ReplicaEvents))]

namespace KvNode.Replica;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class ReplicaEvents
{
    [LogEvent(2124, "time")]
    public const string EntriesAhead =
        "this node has stored an entry with the future timestamp {0:u}: either a wrong clock stamped it, or this "
        + "node's clock is behind. See docs/operate/troubleshoot.md, 'Entries from the future'";

    [LogEvent(2125, "entries")]
    public const string WritesRestamped = "reached a peer and restamped {0} provisional writes";

    [LogEvent(2126, "reason")]
    public const string RestampFailed =
        "cannot restamp provisional writes, so this node exchanges no entries with its peers; retrying: {0}";

    [LogEvent(2301, "last", "state")]
    public const string JournalCutShort =
        "a machine crash truncated the journal: it ends with event {0}, but the state has events up to {1}. Writes "
        + "that were only in the journal are lost on this node, as kv.storage.durability = async allows; starting a "
        + "new journal";

    [LogEvent(2302, "pause", "reason")]
    public const string JournalFailed = "the journal failed; refusing writes and reopening it in {0} ms: {1}";

    [LogEvent(2303)]
    public const string JournalBack = "the journal recovered; accepting writes";

    [LogEvent(2311, "interval", "reason")]
    public const string JournalNotSynced =
        "cannot sync the journal, so a crash may lose all writes since the last sync; retrying every {0} ms: {1}";

    [LogEvent(2402, "event")]
    public const string Flushed = "flushed the state up to event {0}";

    [LogEvent(2403, "pause", "reason")]
    public const string FlushFailed = "flush failed; retrying in {0} ms: {1}";

    [LogEvent(2405, "reason")]
    public const string StateStopped =
        "stopping the node after a storage failure; the next start will recover from the journal: {0}";

    [LogEvent(2406, "state", "ranges")]
    public const string StateIncomplete =
        "{0} was damaged and has lost rows in {1} key ranges; the damaged files are kept next to it. If other nodes "
        + "hold copies, this node is refilled from them. Otherwise reads of missing keys in these ranges will fail: "
        + "restore a backup, or run 'pbm kv accept-loss'";

    [LogEvent(2413, "reason")]
    public const string TrimFailed = "cannot trim the journal; retrying after the next flush: {0}";

    [LogEvent(2414, "timeout")]
    public const string FinalFlushTimedOut =
        "the final flush did not finish within {0} ms; the next start will replay the rest from the journal";

    [LogEvent(2421, "interval", "reason")]
    public const string SweepFailed = "cannot sweep expired values; retrying in {0}: {1}";
}
