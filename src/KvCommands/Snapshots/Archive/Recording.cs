using System.Runtime.CompilerServices;
using Akka.Kv.Client.Backups;

namespace KvCommands.Snapshots.Archive;

/// <summary>One watch that runs in the background, with the snapshot that it continues or saves.</summary>
internal sealed class Recording : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop;
    private readonly FollowContext _context;
    private readonly Task _stopping;
    private readonly ChainWriter _writer;
    private readonly ChainRecorder _recorder;

    private Recording(FollowContext context, FollowRun run, string ring, string id)
    {
        _context = context;
        Ring = ring;
        _stop = CancellationTokenSource.CreateLinkedTokenSource(run.Stop);
        _stopping = run.Stopping;
        _writer = context.NewWriter(id);
        _recorder = new(context, run, ring, _writer);
    }

    public string Id => _writer.Id;

    /// <summary>The identity of the snapshot's ring.</summary>
    public string Ring { get; }

    /// <summary>Null if the snapshot was there already.</summary>
    public SnapshotSaver? Saver { get; private init; }

    public Task FirstPoint => _recorder.FirstPoint;

    /// <summary>Tells whether the chain may be resumed. It fails only for a cause that will not pass.</summary>
    public Task<bool> Ended { get; private set; } = null!;

    public static Recording OfNewSnapshot(FollowContext context, FollowRun run, string ring, DateTimeOffset now)
    {
        var recording = new Recording(context, run, ring, SnapshotNames.Id(now, context.Chance()))
        {
            Saver = context.NewSaver(),
        };
        recording.Ended = recording.RunAsync(recording.SaveAndFollowAsync);
        return recording;
    }

    /// <param name="snapshot">Complete, and with a <see cref="ChangeChain.Tip"/>.</param>
    public static Recording Resuming(FollowContext context, FollowRun run, StoredSnapshot snapshot)
    {
        var recording = new Recording(context, run, snapshot.Manifest!.Ring!, snapshot.Id);
        recording.Ended = recording.RunAsync(() => recording.ResumeAsync(snapshot));
        return recording;
    }

    /// <summary>Lets it store one more point, and then disposes of it.</summary>
    public async Task RetireAsync()
    {
        _recorder.Replace();
        // The recording that replaces it meets the same refusals.
        await ((Task)Ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await DisposeAsync();
    }

    /// <summary>Stops it. The changes since its last file are dropped.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        // Whoever has waited for it has got its failure, and to the others it no longer matters.
        await ((Task)Ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        _writer.Dispose();
        await _recorder.Audit;
    }

    private async Task<bool> RunAsync(Func<Task> record)
    {
        await Task.Yield();
        try
        {
            await record();
        }
        catch (ChainEnded e)
        {
            _context.Progress.Note($"{e.Message} A new snapshot follows; the earlier points stay.");
            return false;
        }
        catch (Exception e) when (FollowContext.MayPass(e))
        {
            _context.Progress.Warn($"{e.Message} Trying again.");
        }

        return true;
    }

    private async Task ResumeAsync(StoredSnapshot snapshot)
    {
        var tip = snapshot.Changes.Tip!;
        try
        {
            _writer.Continue(snapshot.Changes, tip, new ChainReader(_context.Store, snapshot).CheckSizesUntil(tip));
        }
        catch (InvalidDataException e)
        {
            throw new ChainEnded(e.Message, e);
        }

        // Without a position, the watch begins with the reset that ends the chain.
        await foreach (var next in WatchAsync(_stop.Token))
        {
            await _recorder.TakeAsync(next, isSaved: true, _stop.Token);
            if (_recorder.IsDone)
                return;
        }
    }

    /// <summary>The save begins once the watch is synced, so no change falls between the two.</summary>
    private async Task SaveAndFollowAsync()
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        Task? saving = null;
        try
        {
            // The first event is the reset with which every new watch begins.
            await foreach (var next in WatchAsync(ended.Token).Skip(1))
            {
                if (saving is { IsCompleted: true })
                    await saving;
                await _recorder.TakeAsync(next, saving is { IsCompletedSuccessfully: true }, ended.Token);
                if (_recorder.IsDone)
                    return;
                if (next is BackupEvent.Synced)
                    saving ??= SaveAsync(ended.Token);
            }
        }
        finally
        {
            await ended.CancelAsync();
            // The failure that has ended the watch is on its way.
            await (saving ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (saving is not { IsCompletedSuccessfully: true } && _writer.Last is not null)
                RemoveRemains();
        }
    }

    /// <summary>
    /// Goes on from the writer's position. When the follower is told to stop, it opens the watch anew: the next cut of
    /// the old stream may be older than that, while a new stream makes one at once.
    /// </summary>
    private async IAsyncEnumerable<BackupEvent> WatchAsync([EnumeratorCancellation] CancellationToken stop)
    {
        if (!_stopping.IsCompleted)
        {
            using var first = CancellationTokenSource.CreateLinkedTokenSource(stop);
            await using var events = _context.Watch(_writer.Position, first.Token).GetAsyncEnumerator(first.Token);
            while (await TryMoveAsync(events, first))
                yield return events.Current;
        }

        _recorder.IsStopping = true;
        await foreach (var next in _context.Watch(_writer.Position, stop))
            yield return next;
    }

    /// <returns>False if it has ended the watch, because the follower is stopping and has a position.</returns>
    private async ValueTask<bool> TryMoveAsync(IAsyncEnumerator<BackupEvent> events, CancellationTokenSource watch)
    {
        if (_writer.Position is null)
            return await events.MoveNextAsync();
        if (_stopping.IsCompleted)
            return false;
        var moving = events.MoveNextAsync();
        if (moving.IsCompleted)
            return await moving;
        var move = moving.AsTask();
        if (await Task.WhenAny(move, _stopping) == move)
            return await move;
        await watch.CancelAsync();
        // The next watch delivers the same event, or meets the same failure.
        await ((Task)move).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return false;
    }

    private async Task SaveAsync(CancellationToken stop)
    {
        await Task.Yield();
        var saved = await Saver!.SaveFollowedAsync(Id, _context.Settings.Prefix, Ring, beforeEach: () =>
        {
            stop.ThrowIfCancellationRequested();
            _recorder.RequireSameRing();
        });
        _context.Progress.Note($"Saved {SnapshotText.Summary(saved.Manifest)} as {Id}.");
    }

    private void RemoveRemains()
    {
        try
        {
            if (_context.Catalog.Find(Id) is { Status: SnapshotStatus.Unfinished } remains)
                new SnapshotPruner(_context.Store, _context.Progress.Note).Sweep([remains]);
        }
        catch (IOException e)
        {
            _context.Progress.Note($"A later save will remove the unfinished snapshot {Id}. {e.Message}");
        }
    }
}
