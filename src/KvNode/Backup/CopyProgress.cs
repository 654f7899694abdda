using Microsoft.Extensions.Logging;

namespace KvNode.Backup;

/// <summary>Logs the progress of a copy at intervals, and cancels the copy on request.</summary>
/// <param name="isStopped">Polled after each piece of work.</param>
internal sealed class CopyProgress(ILogger log, TimeProvider time, Func<bool> isStopped)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private long _loggedAt = time.GetTimestamp();

    public ILogger Log => log;

    /// <param name="file">The file being processed.</param>
    /// <param name="done">How much of the file is done.</param>
    /// <param name="unit">What <paramref name="done"/> counts.</param>
    /// <exception cref="OperationCanceledException">The copy was cancelled.</exception>
    public void Report(string file, long done, string unit)
    {
        if (isStopped())
            throw new OperationCanceledException("interrupted");
        if (time.GetElapsedTime(_loggedAt) < Interval)
            return;
        _loggedAt = time.GetTimestamp();
        BackupLog.Progress(log, file, done, unit);
    }
}
