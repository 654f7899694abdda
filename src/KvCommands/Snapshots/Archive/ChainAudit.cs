namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Checks that the points which a follower adds to a chain can be restored. It lists the snapshot and the chain, and
/// reads each file that it has not read yet with its present size and date.
/// </summary>
internal sealed class ChainAudit(FollowContext context, string id)
{
    /// <summary>A check lists the whole chain, which takes S3 up to 17 requests for a day's files.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    private readonly HashSet<ChangeFile> _intactChanges = [];
    private readonly HashSet<StoredFile> _intactParts = [];
    private long _begunAt = context.Time.GetTimestamp();

    /// <summary>The last check. It adds any damage to <see cref="FollowContext.Damaged"/>.</summary>
    public Task Running { get; private set; } = Task.CompletedTask;

    /// <summary>A check has a thread of its own, so that it holds up no point.</summary>
    /// <param name="last">The file that the follower has just stored.</param>
    public void BeginIfDue(ChangeFile last, CancellationToken stop)
    {
        if (!Running.IsCompleted || context.Time.GetElapsedTime(_begunAt) < Interval)
            return;
        Running.GetAwaiter().GetResult();
        _begunAt = context.Time.GetTimestamp();
        Running = Task.Factory.StartNew(
            () => Run(last, stop), CancellationToken.None, TaskCreationOptions.LongRunning, context.Threads);
    }

    private void Run(ChangeFile last, CancellationToken stop)
    {
        try
        {
            Check(last, stop);
        }
        catch (InvalidDataException e) when (!DamagedSuccessor.IsFailedRead(e))
        {
            context.Progress.Warn(e.Message);
            context.Damaged[id] = true;
        }
        catch (Exception e) when (FollowContext.MayPass(e))
        {
            context.Progress.Warn($"{e.Message} The files are checked again in {Interval.TotalMinutes:0} minutes.");
        }
    }

    private void Check(ChangeFile last, CancellationToken stop)
    {
        if (context.Catalog.Find(id) is not { IsUsable: true } found || !found.Changes.IsLinked(last))
            throw new InvalidDataException($"Files of the snapshot {id} or of its changes are missing or damaged.");
        CheckParts(found);
        var listed = found.Changes.Files.First(file => file.Name == last.Name);
        var unread = found.Changes.PathTo(listed).Where(file => !_intactChanges.Contains(file)).ToList();
        foreach (var (file, _, _) in new ChainReader(context.Store, found).Read(unread, _ => false))
        {
            _intactChanges.Add(file);
            if (stop.IsCancellationRequested)
                return;
        }
    }

    /// <summary>The save has read its parts back before it wrote the manifest.</summary>
    private void CheckParts(StoredSnapshot found)
    {
        var savedAt = found.Files.First(file => file.Name == SnapshotNames.Manifest).WrittenAt;
        if (found.Files.All(file => file.WrittenAt <= savedAt || _intactParts.Contains(file)))
            return;
        context.Catalog.ReaderOf(found).VerifyChecksums(found.Manifest!.Prefix, context.Progress);
        _intactParts.UnionWith(found.Files);
    }
}
