using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Replica.ReplicaEvents))]

namespace KvNode.Replica;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class ReplicaEvents
{
    [LogEvent(2124, "time")]
    public const string EntriesAhead =
        "the state has had an entry with the time {0:u}, which a wrong clock has stamped, unless this node's clock is "
        + "behind: see docs/operations.md, 'Entries from the future'";

    [LogEvent(2125, "entries")]
    public const string LoneWritesTimed =
        "another node was heard: {0} entries that were written before have their time now";

    [LogEvent(2126, "reason")]
    public const string LoneWritesWait =
        "this node exchanges no entries with others until those that it has written alone have their time; it tries "
        + "again: {0}";

    [LogEvent(2301, "last", "state")]
    public const string JournalCutShort =
        "a crash of the machine has taken the end of the journal: it ends with event {0}, the state has its events up "
        + "to {1}. What only the journal had is lost here, as kv.storage.durability = async allows; a new journal "
        + "begins";

    [LogEvent(2302, "pause", "reason")]
    public const string JournalFailed = "the journal takes no writes, and is opened anew in {0} ms: {1}";

    [LogEvent(2303)]
    public const string JournalBack = "the journal takes writes again";

    [LogEvent(2311, "interval", "reason")]
    public const string JournalNotSynced =
        "cannot sync the journal, so a crash may lose more than the last second; retrying every {0} ms: {1}";

    [LogEvent(2402, "event")]
    public const string Flushed = "flushed the state up to event {0}";

    [LogEvent(2403, "pause", "reason")]
    public const string FlushFailed = "the state is flushed again in {0} ms: {1}";

    [LogEvent(2405, "reason")]
    public const string StateStopped = "the node ends, and starts anew from its journal when it is started: {0}";

    [LogEvent(2406, "state", "ranges")]
    public const string StateIncomplete =
        "{0} was damaged, and has lost rows in {1} ranges of keys: what is not found there is answered with an error. "
        + "Restore a backup, or give the node an empty data folder and let the replicas refill it. The damaged files "
        + "are beside it";

    [LogEvent(2413, "reason")]
    public const string TrimFailed = "the journal was not trimmed, and is after the next flush: {0}";

    [LogEvent(2421, "interval", "reason")]
    public const string SweepFailed = "expired values are swept again in {0}: {1}";
}
