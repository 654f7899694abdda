using KvPlatform.Text;
using Microsoft.Extensions.Logging;

namespace KvNode.Backup;

/// <summary>Logs the progress of a copy at intervals, and cancels the copy on request.</summary>
/// <param name="isStopped">Polled after each piece of work.</param>
internal sealed class CopyProgress(ILogger log, TimeProvider time, Func<bool> isStopped)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private long _loggedAt = time.GetTimestamp();
    private (string Name, long BeganAt) _step = ("", 0);

    public ILogger Log => log;

    /// <param name="file">The file being processed.</param>
    /// <param name="done">How much of the file is done.</param>
    /// <param name="unit">What <paramref name="done"/> counts.</param>
    /// <exception cref="OperationCanceledException">The copy was cancelled.</exception>
    public void Report(string file, long done, string unit)
    {
        if (IsDue())
            BackupLog.Progress(log, file, done, unit);
    }

    /// <summary>Reports a step of a snapshot's load, with the time that is left at the step's pace so far.</summary>
    /// <exception cref="OperationCanceledException">The load was cancelled.</exception>
    public void ReportStep(string step, long done, long total, string unit = "entries")
    {
        if (step != _step.Name)
        {
            _step = (step, time.GetTimestamp());
            _loggedAt = _step.BeganAt;
        }

        if (!IsDue() || done == 0)
            return;
        var seconds = time.GetElapsedTime(_step.BeganAt).TotalSeconds * (total - done) / done;
        var left = TimeSpan.FromSeconds(Math.Max(1, seconds));
        SnapshotLog.Progress(log, step, done, total, unit, Display.Share(done, total), Display.Duration(left));
    }

    private bool IsDue()
    {
        if (isStopped())
            throw new OperationCanceledException("interrupted");
        if (time.GetElapsedTime(_loggedAt) < Interval)
            return false;
        _loggedAt = time.GetTimestamp();
        return true;
    }
}
