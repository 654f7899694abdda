using KvNode.Restore;
using Microsoft.Extensions.Logging;

namespace KvNode.Backup;

/// <summary>Log events of backup and restore.</summary>
internal static partial class BackupLog
{
    [LoggerMessage(20, LogLevel.Information, "Backing up {Folder} to {Target}")]
    public static partial void Begun(ILogger log, string folder, string target);

    [LoggerMessage(21, LogLevel.Information, "{File}: {Done} {Unit}")]
    public static partial void Progress(ILogger log, string file, long done, string unit);

    [LoggerMessage(22, LogLevel.Error, "Backup failed: {Reason}")]
    public static partial void Failed(ILogger log, Exception? cause, string reason);

    [LoggerMessage(
        23, LogLevel.Information,
        "Restored the backup {Backup} of node {Node}, taken at {Time:O}; entries: {Entries}")]
    public static partial void Restored(ILogger log, string backup, string node, DateTimeOffset time, long entries);

    [LoggerMessage(
        24, LogLevel.Warning,
        "The backup is of node {Node}, but this node is {Self}: it will fetch from the other nodes what the "
        + "backup lacks of its partitions")]
    public static partial void OtherNode(ILogger log, string node, string self);

    [LoggerMessage(
        25, LogLevel.Warning,
        "The backup is of a ring whose number of copies was {Copies}, but kv.replication.default-from is {Configured}. "
        + "A new ring takes the configured number; change it with 'pbm kv copies'")]
    public static partial void OtherCopies(ILogger log, string copies, string configured);

    [LoggerMessage(
        26, LogLevel.Warning,
        "Cannot make {Target} readable by its owner only: its file system does not allow that. Protect it otherwise")]
    public static partial void NotPrivate(ILogger log, string target);

    [LoggerMessage(27, LogLevel.Warning, "The backup is of a ring that uses transactions. " + RestoredBackup.Caveat)]
    public static partial void HasTransactions(ILogger log);
}
