namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Keeps a <see cref="Recording"/> running, and replaces it when its snapshot is old or its chain has ended. The old
/// one goes on until the new one has a point. It keeps no state but what the store holds.
/// </summary>
internal sealed class Follower(FollowContext context)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);

    /// <summary>An attempt may list the whole ring before it fails.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(30);

    /// <summary>Well within the time that systemd and Kubernetes allow for a stop.</summary>
    private static readonly TimeSpan LastPointTimeout = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource<DateTimeOffset> _lastPoint =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly RingTime _ringTime = new(context.Client, context.Time);
    private Task _upkeep = Task.CompletedTask;
    private TimeSpan _pause = FirstPause;
    private Recording? _current;
    private volatile Recording? _next;

    /// <summary>The chains that have turned out not to be resumable.</summary>
    private readonly HashSet<string> _ended = new(StringComparer.Ordinal);

    private SeriesPruner Pruner => new(context, _ringTime);

    /// <summary>Runs until it is stopped.</summary>
    /// <exception cref="KvException">The ring refuses the API key, or knows no followers.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var lag = new LagAlarm(context.Progress, context.Time);
        var run = new FollowRun(lag, _stopping.Task, _lastPoint, ending.Token);
        if (context.Settings.KeepFor is null)
            context.Progress.Note("Without --keep-for, nothing is pruned: all snapshots and changes stay.");
        try
        {
            while (true)
            {
                if (!await TryFollowAsync(run))
                    await PauseAsync(run.Stop);
                if (_current is { Ended.IsCompleted: true } ended)
                {
                    _current = null;
                    await EndAsync(ended);
                }
            }
        }
        finally
        {
            await ending.CancelAsync();
            foreach (var recording in new[] { _next, _current }.OfType<Recording>())
                await recording.DisposeAsync();
            await _upkeep;
        }
    }

    /// <summary>Precedes a stop. It waits for a point with all writes so far, and says whether one came.</summary>
    /// <returns>False if the time has run out.</returns>
    public async Task<bool> StoreLastPointAsync()
    {
        context.Progress.Note($"Storing a last point, for up to {LastPointTimeout.TotalSeconds:0} s.");
        _stopping.TrySetResult();
        try
        {
            var point = await _lastPoint.Task.WaitAsync(LastPointTimeout, context.Time);
            context.Progress.Note($"The last point, {Cells.Time(point)}, has all writes from before the stop.");
            return true;
        }
        catch (TimeoutException)
        {
            context.Progress.Warn(
                "No last point could be stored in time, so the latest writes may be missing from the backup. "
                + "'akka-kv snapshot list' shows the newest point.");
            return false;
        }
    }

    /// <summary>Closes a save's view from another thread, before a signal ends the process.</summary>
    public void Interrupt() => _next?.Saver?.Interrupt();

    /// <returns>True once the next snapshot is due; false after a failure.</returns>
    private async Task<bool> TryFollowAsync(FollowRun run)
    {
        if (await TryBeginAsync(run) is not var (next, age))
            return false;
        var begunAt = context.Time.GetTimestamp();
        _next = next;
        await Task.WhenAny(next.FirstPoint, next.Ended);
        _next = null;
        if (!next.FirstPoint.IsCompleted)
        {
            await EndAsync(next);
            return false;
        }

        (var former, _current, _pause) = (_current, next, FirstPause);
        _upkeep = RetireAsync(former, next, _upkeep);
        var left = context.Settings.SnapshotEvery - age - context.Time.GetElapsedTime(begunAt);
        if (left > TimeSpan.Zero)
        {
            await ((Task)next.Ended).WaitAsync(left, context.Time, run.Stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return !next.Ended.IsCompleted;
    }

    /// <returns>A recording that has begun, and the age of its snapshot; null after a failure.</returns>
    private async Task<(Recording, TimeSpan)?> TryBeginAsync(FollowRun run)
    {
        run.Stop.ThrowIfCancellationRequested();
        try
        {
            context.Store.RequireAccess();
            var ring = await context.Ring.ToldIdentityAsync() ?? throw new CommandFailure(
                ExitCode.Unreachable, "The ring has no identity yet. It draws one once all its members have started.");
            await _ringTime.RefreshAsync();
            await MakeRoomAsync(ring);
            var now = _ringTime.GetUtcNow();
            if (_current is not null || FindChain(ring) is not { } chain)
                return (Recording.OfNewSnapshot(context, run, ring, now), TimeSpan.Zero);
            context.Progress.Note($"Resuming the changes of {chain.Id}.");
            if (chain.Changes.LastLinkedPoint?.Point is { } point)
                run.Lag.BeginWith(now - point);
            var age = now - chain.Manifest!.StartedAt;
            return (Recording.Resuming(context, run, chain), age > TimeSpan.Zero ? age : TimeSpan.Zero);
        }
        catch (Exception e) when (FollowContext.MayPass(e))
        {
            context.Progress.Warn($"{e.Message} Trying again.");
            return null;
        }
    }

    /// <returns>The newest chain of the ring and prefix, unless that cannot be resumed.</returns>
    /// <remarks>It lists no older chains: on S3, a month's would outlast <c>kv.watch.linger</c>.</remarks>
    private StoredSnapshot? FindChain(string ring)
    {
        string? other = null;
        foreach (var snapshot in context.Catalog.NewestFirst())
        {
            if (snapshot.Manifest is not { Followed: true } manifest || manifest.Prefix != context.Settings.Prefix)
                continue;
            if (manifest.Ring != ring)
                other ??= manifest.Ring;
            else if (snapshot.Changes.Tip is not null)
                return snapshot.IsUsable && !_ended.Contains(snapshot.Id) ? snapshot : null;
        }

        context.Progress.Warn(other is null
            ? null
            : $"The changes in {context.Store.Name} are of the ring {other}, but the ring is now {ring}. It gets a "
                + "series of its own. The earlier points stay until you prune or delete them.");
        return null;
    }

    private async Task EndAsync(Recording recording)
    {
        await using (recording)
        {
            if (!await recording.Ended)
                _ended.Add(recording.Id);
        }
    }

    /// <summary>Runs beside the next points, which the removal of a day's many files must not hold up.</summary>
    private async Task RetireAsync(Recording? former, Recording next, Task earlier)
    {
        await Task.WhenAll(earlier, former?.RetireAsync() ?? Task.CompletedTask);
        if (next.Saver is not null)
            await Pruner.RunAsync(next.Ring, verified: next.Id);
    }

    /// <summary>
    /// Prunes before a recording begins, so that a place that is full needs no help. It waits for that only while
    /// another recording stores points.
    /// </summary>
    private async Task MakeRoomAsync(string ring)
    {
        if (_upkeep.IsCompletedSuccessfully)
            _upkeep = Pruner.RunAsync(ring, verified: null);
        if (_current is not null)
            await Task.WhenAny(_upkeep, _current.Ended);
    }

    /// <summary>A follower that is stopping has no time for long pauses.</summary>
    private async Task PauseAsync(CancellationToken stop)
    {
        var isStopping = _stopping.Task.IsCompleted;
        using var timer = new PeriodicTimer(isStopping ? FirstPause : _pause, context.Time);
        _pause = 2 * _pause < LongestPause ? 2 * _pause : LongestPause;
        var tick = timer.WaitForNextTickAsync(stop).AsTask();
        await (isStopping ? tick : await Task.WhenAny(tick, _stopping.Task));
    }
}
