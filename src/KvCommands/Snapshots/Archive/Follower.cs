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
        var stop = ending.Token;
        try
        {
            while (true)
            {
                if (!await TryFollowAsync(stop))
                    await PauseAsync(stop);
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

    /// <summary>Closes a save's view from another thread, before a signal ends the process.</summary>
    public void Interrupt() => _next?.Saver?.Interrupt();

    /// <returns>True once the next snapshot is due; false after a failure.</returns>
    private async Task<bool> TryFollowAsync(CancellationToken stop)
    {
        if (await TryBeginAsync(stop) is not var (next, age))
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
            await ((Task)next.Ended).WaitAsync(left, context.Time, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return !next.Ended.IsCompleted;
    }

    /// <returns>A recording that has begun, and the age of its snapshot; null after a failure.</returns>
    private async Task<(Recording, TimeSpan)?> TryBeginAsync(CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        try
        {
            var ring = await context.Ring.ToldIdentityAsync() ?? throw new CommandFailure(
                ExitCode.Unreachable, "The ring has no identity yet. It draws one once all its members have started.");
            await _ringTime.RefreshAsync();
            await MakeRoomAsync(ring);
            var now = _ringTime.GetUtcNow();
            if (_current is not null || FindChain(ring) is not { } chain)
                return (Recording.OfNewSnapshot(context, ring, now, stop), TimeSpan.Zero);
            context.Progress.Note($"Resuming the changes of {chain.Id}.");
            var age = now - chain.Manifest!.StartedAt;
            return (Recording.Resuming(context, chain, stop), age > TimeSpan.Zero ? age : TimeSpan.Zero);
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

    private async Task PauseAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(_pause, context.Time);
        _pause = 2 * _pause < LongestPause ? 2 * _pause : LongestPause;
        await timer.WaitForNextTickAsync(stop);
    }
}
