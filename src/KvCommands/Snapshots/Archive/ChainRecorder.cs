using Akka.Kv.Client.Backups;
using Akka.Kv.Client.Batches;

namespace KvCommands.Snapshots.Archive;

/// <summary>Stores what one watch delivers as the chain of one snapshot, and marks its points.</summary>
/// <param name="ring">The identity of the snapshot's ring.</param>
internal sealed class ChainRecorder(FollowContext context, string ring, ChainWriter writer)
{
    /// <summary>
    /// So many files in a row without a point get a warning. A file ends only while the ring answers, so an outage of
    /// any length counts as one.
    /// </summary>
    private const int NotableGap = 3;

    /// <summary>While no point comes about, files still end, so that a restart can resume the watch.</summary>
    private static readonly TimeSpan LongestFile = TimeSpan.FromSeconds(10);

    /// <summary>A check lists the whole chain, which takes S3 up to 17 requests for a day's files.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(5);

    private readonly TaskCompletionSource _firstPoint = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _storedAt = context.Time.GetTimestamp();
    private long _checkedAt = context.Time.GetTimestamp();
    private int _filesWithoutPoint;
    private bool _lacksPoints;
    private volatile bool _isReplaced;

    public Task FirstPoint => _firstPoint.Task;

    /// <summary>Whether it has stored its last file.</summary>
    public bool IsDone { get; private set; }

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
                writer.Add(Change.Of(change.Key, change.Entry));
                break;
            case BackupEvent.Synced synced:
                await TakeAsync(synced, isSaved, stop);
                break;
            default:
                throw new ChainEnded(
                    $"The ring cannot tell what has changed since the last point of {writer.Id}. That follows a change "
                    + "of members, a restart of all nodes, or an absence of more than kv.watch.linger.");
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
        var isPoint = isSaved && synced.Cut is { } cut && await TryMarkAsync(cut, stop);
        if (!isPoint && context.Time.GetElapsedTime(_storedAt) < LongestFile)
            return;
        if (!isPoint)
            writer.EndFile();
        _storedAt = context.Time.GetTimestamp();
        _filesWithoutPoint = isPoint || !isSaved ? 0 : _filesWithoutPoint + 1;
        if (_filesWithoutPoint >= NotableGap)
        {
            NoteLack(
                $"The ring has offered none for {(NotableGap * LongestFile).TotalSeconds:0} s. It may have no view to "
                + "spare, as beside three saves, exports or other followers. Otherwise check 'akka-kv status'.");
        }

        IsDone = isLast;
        if (isSaved)
            CheckIfDue();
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
                writer.Add(Change.Of(image.Key, image.Entry) with { Point = point });
            now = await TimeInquiry.AskAsync(context.Client.Ring);
        }
        catch (KvException e) when (FollowContext.MayPass(e))
        {
            NoteLack(e.Message);
            return false;
        }

        RequireSameRing();
        var time = writer.EndPoint(
            point, cut.CompleteUntil, now ?? throw new InvalidDataException("A node's answer lacks Kv-Time."));
        if (_firstPoint.TrySetResult() || _lacksPoints)
            context.Progress.Note($"Reached the point {Cells.Time(time)} of {writer.Id}.");
        _lacksPoints = false;
        return true;
    }

    /// <summary>Somebody may have deleted the snapshot or one of its changes, and all later points with it.</summary>
    private void CheckIfDue()
    {
        if (context.Time.GetElapsedTime(_checkedAt) < CheckInterval)
            return;
        if (context.Catalog.Find(writer.Id) is not { IsUsable: true } found || !found.Changes.IsLinked(writer.Last!))
            throw new ChainEnded($"Files of the snapshot {writer.Id} or of its changes have gone.");
        _checkedAt = context.Time.GetTimestamp();
    }
}

/// <summary>A chain cannot be continued, so the follower needs a new snapshot.</summary>
internal sealed class ChainEnded(string why, Exception? cause = null) : IOException(why, cause);
