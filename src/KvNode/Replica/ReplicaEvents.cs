using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Replica.ReplicaEvents))]

namespace KvNode.Replica;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class ReplicaEvents
{
    [LogEvent(2124)]
    public const string EntriesAhead =
        "this node has stored an entry with the future timestamp {time:u}: either a wrong clock stamped it, or this "
        + "node's clock is behind. See docs/operate/troubleshoot.md, 'Entries from the future'";

    [LogEvent(2125)]
    public const string WritesRestamped = "reached a peer and restamped {entries} provisional writes";

    [LogEvent(2126)]
    public const string RestampFailed =
        "cannot restamp provisional writes, so this node exchanges no entries with its peers; retrying: {reason}";

    [LogEvent(2301)]
    public const string JournalCutShort =
        "a machine crash truncated the journal: it ends with event {last}, but the state has events up to {state}. "
        + "Writes that were only in the journal are lost on this node, as kv.storage.durability = async allows; "
        + "starting a new journal";

    [LogEvent(2302)]
    public const string JournalFailed = "the journal failed; refusing writes and reopening it in {pause} ms: {reason}";

    [LogEvent(2303)]
    public const string JournalBack = "the journal recovered; accepting writes";

    [LogEvent(2304)]
    public const string WriteOutOfOrder =
        "refused to journal version {version} of a key in partition {partition}, because it would have replaced the "
        + "newer version {newer}. Nothing is lost. This is a bug; please report it";

    [LogEvent(2311)]
    public const string JournalNotSynced =
        "cannot sync the journal, so a crash may lose all writes since the last sync; retrying every {interval} ms: "
        + "{reason}";

    [LogEvent(2402)]
    public const string Flushed = "flushed the state up to event {event}";

    [LogEvent(2403)]
    public const string FlushFailed = "flush failed; retrying in {pause} ms: {reason}";

    [LogEvent(2405)]
    public const string StateStopped =
        "stopping the node after a storage failure; the next start will recover from the journal: {reason}";

    [LogEvent(2406)]
    public const string StateIncomplete =
        "{state} was damaged and has lost rows in {ranges} key ranges; the damaged files are kept next to it. If other "
        + "nodes hold copies, this node is refilled from them. Otherwise reads of missing keys in these ranges will "
        + "fail: restore a backup, or run 'pbm kv accept-loss'";

    [LogEvent(2413)]
    public const string TrimFailed = "cannot trim the journal; retrying after the next flush: {reason}";

    [LogEvent(2414)]
    public const string FinalFlushTimedOut =
        "the final flush did not finish within {timeout} ms; the next start will replay the rest from the journal";

    [LogEvent(2421)]
    public const string SweepFailed = "cannot sweep expired values; retrying in {interval}: {reason}";

    [LogEvent(2422)]
    public const string ExpiryScanFailed =
        "cannot look for expired values, so watches may hear of them late; retrying: {reason}";
}
