namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Removes the remains of failed saves, and the snapshots of a follower's ring and prefix that are beyond
/// <c>--keep-for</c>.
/// </summary>
/// <param name="ringTime">Has been read from the ring.</param>
internal sealed class SeriesPruner(FollowContext context, TimeProvider ringTime)
{
    private readonly SnapshotRetention _retention = new(Keep: null, context.Settings.KeepFor);

    /// <summary>Has a thread of its own, since a day's files take minutes to delete. A failure is a warning.</summary>
    /// <param name="verified">The id of a snapshot that its save has just read back; null if there is none.</param>
    public Task RunAsync(string ring, string? verified) => Task.Factory.StartNew(
        () =>
        {
            try
            {
                Prune(ring, verified);
            }
            catch (Exception e) when (FollowContext.MayPass(e))
            {
                if (e is DamagedSuccessor { MayPass: false } damaged)
                    context.Damaged[damaged.Id] = true;
                context.Progress.Warn($"{e.Message} Pruning is tried again before the next snapshot.");
            }
        },
        CancellationToken.None, TaskCreationOptions.LongRunning, context.Threads);

    private void Prune(string ring, string? verified)
    {
        context.NewSaver().SweepAbandoned();
        if (_retention.KeepsAll)
            return;
        var snapshots = context.Catalog.NewestFirst().ToList();
        if (SnapshotRetention.NewestFollowed(snapshots, ring, context.Settings.Prefix) is not { } newest)
            return;
        var plan = _retention.AfterSave(snapshots, newest.Id, ringTime.GetUtcNow(), context.Time.GetUtcNow());
        var succession = new Succession(context.Store, context.Progress) { Verified = verified };
        new SnapshotPruner(context.Store, context.Progress.Note).Prune(snapshots, succession.Confirm(snapshots, plan));
    }
}
