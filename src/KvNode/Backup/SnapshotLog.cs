using Microsoft.Extensions.Logging;

namespace KvNode.Backup;

/// <summary>Log events of a founder that starts from a snapshot.</summary>
internal static partial class SnapshotLog
{
    [LoggerMessage(40, LogLevel.Information, "{Note}")]
    public static partial void Note(ILogger log, string note);

    [LoggerMessage(41, LogLevel.Warning, "{Warning}")]
    public static partial void Warning(ILogger log, string warning);

    [LoggerMessage(
        42, LogLevel.Information, "{Step} the snapshot: {Done} of {Total} {Unit} ({Share}), about {Left} left")]
    public static partial void Progress(
        ILogger log, string step, long done, long total, string unit, string share, string left);

    [LoggerMessage(
        43, LogLevel.Information,
        "Loaded this node's share of the snapshot {Id} in {Time}; entries: {Entries}, skipped as expired: {Expired}")]
    public static partial void Loaded(ILogger log, string id, string time, long entries, long expired);

    [LoggerMessage(44, LogLevel.Information, "Restoring nothing from {Place}: {Reason}")]
    public static partial void Skipped(ILogger log, string place, string reason);
}
