using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>Removes snapshots and the remains of saves, and says what became of each.</summary>
internal sealed class SnapshotPruner(ISnapshotStore store, Action<string> note)
{
    private readonly SnapshotCatalog _catalog = new(store);
    private int _failures;

    /// <summary>It only says what it would remove.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>The number of snapshots that it has removed, or would have.</summary>
    public int Removed { get; private set; }

    /// <exception cref="CommandFailure">The store has refused to remove a snapshot, now or earlier.</exception>
    public void Prune(IReadOnlyList<StoredSnapshot> snapshots, PrunePlan plan)
    {
        foreach (var snapshot in snapshots.Except(plan.Surplus).Where(snapshot => snapshot.Problem is not null))
        {
            var status = snapshot.Status == SnapshotStatus.Damaged ? "damaged" : "unreadable";
            note($"Keeping {snapshot.Id}, which is {status}: {snapshot.Problem}");
        }

        foreach (var drop in plan.Spared)
        {
            var when = drop.Point is { } point ? $" at the point {Cells.Time(point)}" : "";
            note($"Keeping {drop.Old.Id} despite the limits: it has {Progress.Entries(drop.Entries)}{when}, and the "
                + $"newest snapshot only {drop.Left:N0}.");
        }

        if (plan.Spared.Count > 0)
        {
            var how = plan.Spared.Any(drop => drop.Point is not null) ? "point with --at" : "snapshot with --id";
            note($"The number of entries has dropped sharply. If data was lost, restore an older {how}. "
                + "Otherwise run 'akka-kv snapshot prune' with your limits and --accept-drop.");
        }

        foreach (var snapshot in plan.Surplus)
            Try(snapshot, () => PruneUnlessContinued(snapshot));
        if (_failures > 0)
            throw new CommandFailure(ExitCode.Failure, $"Snapshots that could not be removed: {_failures:N0}.");
    }

    /// <param name="remains">Unfinished snapshots. A save that still writes one will fail.</param>
    public void Sweep(IEnumerable<StoredSnapshot> remains)
    {
        foreach (var snapshot in remains)
            Try(snapshot, () => Remove(snapshot, _catalog.Discard, "remove", "Removed"));
    }

    public void Delete(StoredSnapshot snapshot) => Remove(snapshot, _catalog.Discard, "delete", "Deleted");

    /// <summary>Checking a plan can take hours, in which a second follower may have become the only one.</summary>
    private void PruneUnlessContinued(StoredSnapshot snapshot)
    {
        if (snapshot.Manifest is { Followed: true }
            && new ChangeChain(store.Files(SnapshotNames.ChangesOf(snapshot.Id))).Points
                .ExceptBy(snapshot.Changes.Points.Select(point => point.Name), point => point.Name).Any())
            note($"Keeping {snapshot.Id} despite the limits: a follower has just added a point to it.");
        else
            Remove(snapshot, _catalog.Delete, "prune", "Pruned");
    }

    private void Remove(StoredSnapshot snapshot, Func<string, Removal> remove, string verb, string pastTense)
    {
        var isUnfinished = snapshot.Status == SnapshotStatus.Unfinished;
        var name = isUnfinished ? $"the unfinished snapshot {snapshot.Id}" : snapshot.Id;
        name += snapshot.Changes.Stored.Count > 0 ? " and its changes" : "";
        if (isUnfinished && !IsDryRun && !_catalog.TryAbandon(snapshot))
        {
            note($"Keeping {snapshot.Id}, which has just been finished.");
            return;
        }

        if (IsDryRun)
        {
            note($"Would {verb} {name}.");
        }
        else
        {
            var removal = remove(snapshot.Id);
            _catalog.DeleteChanges(snapshot);
            note(removal == Removal.Deleted
                ? $"{pastTense} {name}."
                : $"Hid {name} behind delete markers. The bucket keeps its data until a lifecycle rule expires it.");
        }

        Removed++;
    }

    /// <summary>A snapshot that cannot be removed does not hold up the others.</summary>
    private void Try(StoredSnapshot snapshot, Action remove)
    {
        try
        {
            remove();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            new SnapshotInspector(store).RequireReachable(e);
            _failures++;
            note($"{snapshot.Id} could not be removed. {e.Message}");
        }
    }
}
