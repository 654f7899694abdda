using Akka.Kv.Client.Backups;
using Akka.Kv.Client.Batches;

namespace KvCommands.Snapshots.Archive;

/// <summary>Stores what one watch delivers as the chain of one snapshot, and marks its points.</summary>
/// <param name="ring">The identity of the snapshot's ring.</param>
internal sealed class ChainRecorder(FollowContext context, FollowRun run, string ring, ChainWriter writer)
{
    /// <summary>
    /// So many files in a row without a point get a warning. A file ends only while the ring answers, so an outage of
    /// any length counts as one.
    /// </summary>
    private const int NotableGap = 3;

    private readonly TaskCompletionSource _firstPoint = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PointSchedule _schedule = new();
    private readonly ChainAudit _audit = new(context, writer.Id);
    private readonly long _start = context.Time.GetTimestamp();
    private int _filesWithoutPoint;
    private bool _lacksPoints;
    private volatile bool _isReplaced;

    public Task FirstPoint => _firstPoint.Task;

    /// <summary>Whether it has stored its last file.</summary>
    public bool IsDone { get; private set; }

    /// <summary>The watch was opened after the follower was told to stop, so each cut has all earlier writes.</summary>
    public bool IsStopping { get; set; }

    /// <inheritdoc cref="ChainAudit.Running"/>
    public Task Audit => _audit.Running;

    private TimeSpan Now => context.Time.GetElapsedTime(_start);

    /// <summary>
    /// Another chain has a point now. This one ends with its next file, so that no time lies between the two chains.
    /// </summary>
    public void Replace() => _isReplaced = true;

    /// <param name="isSaved">Whether the snapshot is complete. No cut is a point before that.</param>
    /// <exception cref="ChainEnded">The chain can get no further points.</exception>
    public async Task TakeAsync(BackupEvent next, bool isSaved, CancellationToken stop)
    {
        RequireSameRing();
        if (context.Damaged.ContainsKey(writer.Id))
            throw new ChainEnded($"The snapshot {writer.Id} or one of its changes is damaged.");
        switch (next)
        {
            case BackupEvent.Change change:
                Add(Change.Of(change.Key, change.Entry));
                break;
            case BackupEvent.Synced synced:
                await TakeAsync(synced, isSaved, stop);
                break;
            default:
                throw new ChainEnded(
                    $"The ring cannot tell what has changed since the last point of {writer.Id}. If the ring is busy, "
                    + "its changes have outgrown kv.watch.log-size, so raise that on the nodes. Otherwise the follower "
                    + "was away for longer than kv.watch.linger, the members changed, or all nodes restarted.");
        }
    }

    /// <exception cref="ChainEnded">The client has moved on to another ring.</exception>
    public void RequireSameRing()
    {
        if (context.Client.Ring.Identity.Name != ring)
            throw new ChainEnded($"Another ring has replaced the ring {ring}.");
    }

    private async Task TakeAsync(BackupEvent.Synced synced, bool isSaved, CancellationToken stop)
    {
        writer.Position = synced.Position;
        var isLast = _isReplaced;
        var isWanted = isSaved && (isLast || IsStopping || _schedule.IsPointDue(Now));
        var isPoint = isWanted && synced.Cut is { } cut && await TryMarkAsync(cut, stop);
        if (!isPoint && !_schedule.IsFileDue(Now))
            return;
        if (!isPoint)
        {
            writer.EndFile();
            _schedule.EndFile(Now);
        }

        _filesWithoutPoint = isPoint || !isSaved ? 0 : _filesWithoutPoint + 1;
        if (_filesWithoutPoint >= NotableGap)
        {
            NoteLack(
                $"The ring has offered none for {(NotableGap * PointSchedule.LongestFile).TotalSeconds:0} s. It may "
                + "have no view to spare, as beside several saves or followers. Otherwise check 'akka-kv status'.");
        }

        IsDone = isLast;
        if (isSaved)
            _audit.BeginIfDue(writer.Last!, stop);
    }

    private void Add(Change change)
    {
        writer.Add(change);
        _schedule.AddLine(Now);
    }

    private void NoteLack(string why)
    {
        if (!_lacksPoints)
            context.Progress.Warn($"The changes are stored without a point for now. {why}");
        _lacksPoints = true;
    }

    private async Task<bool> TryMarkAsync(BackupCut cut, CancellationToken stop)
    {
        var point = writer.BeginPoint();
        DateTimeOffset? now;
        try
        {
            await foreach (var image in cut.ListImagesAsync(stop))
                Add(Change.Of(image.Key, image.Entry) with { Point = point });
            now = await TimeInquiry.AskAsync(context.Client.Ring);
        }
        catch (KvException e) when (FollowContext.MayPass(e))
        {
            NoteLack(e.Message);
            return false;
        }

        RequireSameRing();
        var askedAt = Now;
        var time = writer.EndPoint(
            point, cut.CompleteUntil, now ?? throw new InvalidDataException("A node's answer lacks Kv-Time."));
        _schedule.EndPoint(askedAt);
        run.Lag.TakePoint(now.Value - cut.CompleteUntil + (Now - askedAt));
        if (_firstPoint.TrySetResult() || _lacksPoints)
            context.Progress.Note($"Reached the point {Cells.Time(time)} of {writer.Id}.");
        _lacksPoints = false;
        if (IsStopping)
            run.LastPoint.TrySetResult(time);
        return true;
    }
}

/// <summary>A chain cannot be continued, so the follower needs a new snapshot.</summary>
internal sealed class ChainEnded(string why, Exception? cause = null) : IOException(why, cause);
