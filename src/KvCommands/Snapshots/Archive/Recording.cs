using Akka.Kv.Client.Backups;

namespace KvCommands.Snapshots.Archive;

/// <summary>One watch that runs in the background, with the snapshot that it continues or saves.</summary>
internal sealed class Recording : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop;
    private readonly FollowContext _context;
    private readonly ChainWriter _writer;
    private readonly ChainRecorder _recorder;

    private Recording(FollowContext context, string ring, string id, CancellationToken stop)
    {
        _context = context;
        Ring = ring;
        _stop = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _writer = context.NewWriter(id);
        _recorder = new(context, ring, _writer);
    }

    public string Id => _writer.Id;

    /// <summary>The identity of the snapshot's ring.</summary>
    public string Ring { get; }

    /// <summary>Null if the snapshot was there already.</summary>
    public SnapshotSaver? Saver { get; private init; }

    public Task FirstPoint => _recorder.FirstPoint;

    /// <summary>Tells whether the chain may be resumed. It fails only for a cause that will not pass.</summary>
    public Task<bool> Ended { get; private set; } = null!;

    public static Recording OfNewSnapshot(
        FollowContext context, string ring, DateTimeOffset now, CancellationToken stop)
    {
        var recording = new Recording(context, ring, SnapshotNames.Id(now, context.Chance()), stop)
        {
            Saver = context.NewSaver(),
        };
        recording.Ended = recording.RunAsync(recording.SaveAndFollowAsync);
        return recording;
    }

    /// <param name="snapshot">Complete, and with a <see cref="ChangeChain.Tip"/>.</param>
    public static Recording Resuming(FollowContext context, StoredSnapshot snapshot, CancellationToken stop)
    {
        var recording = new Recording(context, snapshot.Manifest!.Ring!, snapshot.Id, stop);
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
            _writer.Continue(snapshot.Changes, tip, new ChainReader(_context.Store, snapshot).TrailerOf(tip));
        }
        catch (InvalidDataException e)
        {
            throw new ChainEnded(e.Message, e);
        }

        // Without a position, the watch begins with the reset that ends the chain.
        await foreach (var next in _context.Watch(_writer.Position, _stop.Token))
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
            await foreach (var next in _context.Watch(position: null, ended.Token).Skip(1))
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
