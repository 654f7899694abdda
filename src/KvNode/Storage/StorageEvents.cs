using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Storage.StorageEvents))]

namespace KvNode.Storage;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class StorageEvents
{
    [LogEvent(2407, "state", "entries")]
    public const string StateCopied = "{0} is damaged: salvaging the readable entries, {1} copied so far";

    [LogEvent(2408)]
    public const string BlobsAllowed =
        "the data folder now has format 5, with blob files for large values: earlier releases cannot open it";

    [LogEvent(2409, "state", "lost")]
    public const string NotSalvaged = "the salvage of {0} cannot read {1}";

    [LogEvent(2431, "reason")]
    public const string LookupFailed = "lookup failed: {0}";

    [LogEvent(2441, "table", "rows", "bytes", "seconds")]
    public const string ScrubFoundNothing = "scrub of {0}: no damage in {1} rows, {2} bytes, read in {3:F0} s";

    [LogEvent(2442, "table", "damagedRows", "damagedRanges", "rows", "bytes", "seconds")]
    public const string ScrubFoundDamage =
        "scrub of {0}: {1} damaged rows and {2} damaged key ranges in {3} rows, {4} bytes, read in {5:F0} s";

    [LogEvent(2443, "table", "range")]
    public const string RangeDamaged =
        "{0} is damaged {1}: reads of missing keys in this range will fail. " + Remedies.Restore;

    [LogEvent(2444, "pause", "reason")]
    public const string ScrubFailed = "scrub failed; retrying in {0} ms: {1}";

    [LogEvent(2445, "pause", "reason")]
    public const string IndexFailed = "cannot build the hash trees; retrying in {0} ms: {1}";

    [LogEvent(2461, "settings")]
    public const string ServerUnsafe =
        "the PostgreSQL server runs with {0}: a power failure on the server can lose acknowledged writes and corrupt "
        + "the database, regardless of kv.storage.durability";

    [LogEvent(2462, "reason")]
    public const string SchemaLockLost = "lost the lock on the PostgreSQL schema; retrying every second: {0}";

    [LogEvent(2463)]
    public const string SchemaLockRegained = "regained the lock on the PostgreSQL schema";

    [LogEvent(2464, "reason")]
    public const string SchemaTaken = "stopping the node, which no longer owns its PostgreSQL schema: {0}";

    [LogEvent(2471, "limit", "connections", "configured")]
    public const string FewDescriptors =
        "the limit of {0} open files leaves room for {1} HTTP connections instead of {2} (kv.http.max-connections); "
        + "raise it with ulimit -n or LimitNOFILE";

    [LogEvent(2472, "reason")]
    public const string OutOfDescriptors = "out of file descriptors; retrying flushes and compactions: {0}";

    [LogEvent(2473, "free", "needed")]
    public const string DiskLow =
        "the disk is nearly full: {0} MiB free; refusing new values until {1} MiB are free "
        + "(kv.storage.min-free-space). Delete keys or add space";

    [LogEvent(2474, "free")]
    public const string DiskRecovered = "the disk has {0} MiB free; accepting new values";

    [LogEvent(2475, "reason")]
    public const string SpaceNotFreed = "cannot free or reserve disk space: {0}";
}
