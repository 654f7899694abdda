using KvCommands.Snapshots.Archive;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>
/// Checks, before pruning, that the newest snapshot of each series can stand in for those that go. A plan knows only
/// the names and sizes of files.
/// </summary>
internal sealed class Succession(ISnapshotStore store, Progress progress)
{
    /// <summary>The id of a snapshot whose parts its save has just read back.</summary>
    public string? Verified { get; init; }

    /// <returns>The plan without the snapshots that may hold later writes than their successors.</returns>
    /// <exception cref="DamagedSuccessor">Nothing may be pruned.</exception>
    public PrunePlan Confirm(IReadOnlyList<StoredSnapshot> snapshots, PrunePlan plan)
    {
        var surplus = new List<StoredSnapshot>();
        foreach (var successor in SnapshotRetention.Successors(snapshots, plan))
        {
            try
            {
                var older = plan.Surplus.Where(old => SnapshotRetention.AreOfOneSeries(old, successor)).ToList();
                var replaced = ReplacedBy(successor, older);
                if (replaced.Count > 0)
                    Verify(successor, replaced.Max(old => old.LastPoint) ?? DateTimeOffset.MinValue);
                surplus.AddRange(replaced);
            }
            catch (InvalidDataException e)
            {
                throw new DamagedSuccessor(successor.Id, e);
            }
        }

        return plan with { Surplus = surplus };
    }

    /// <summary>
    /// Another follower may have gone on in an older snapshot. That is replaced only if its points all lie before the
    /// time until which the successor is complete, so that <see cref="PointChoice.Newest"/> would choose none of them.
    /// </summary>
    private List<StoredSnapshot> ReplacedBy(StoredSnapshot successor, List<StoredSnapshot> older)
    {
        if (successor.Changes.LastLinkedPoint is not { } last)
            return older;
        var completeUntil = new ChainReader(store, successor).TrailerOf(last).CompleteUntil;
        var byLead = older.ToLookup(old => old.LastPoint > completeUntil);
        foreach (var kept in byLead[true])
            progress.Note($"Keeping {kept.Id} despite the limits: it may hold later writes than {successor.Id}.");
        return [.. byLead[false]];
    }

    /// <summary>Reads the parts, and the changes up to the first point that is complete until the time.</summary>
    private void Verify(StoredSnapshot successor, DateTimeOffset time)
    {
        if (successor.Id != Verified)
            new SnapshotReader(store, successor.Id, successor.Manifest!).Verify(successor.Manifest!.Prefix, progress);
        if (successor.Changes.LastLinkedPoint is { } last)
            new ChainReader(store, successor).VerifyUntil(last, time, progress);
    }
}

/// <summary>The snapshot that would stand in for the pruned ones cannot be restored.</summary>
internal sealed class DamagedSuccessor(string id, InvalidDataException damage) : IOException(damage.Message, damage)
{
    public string Id => id;

    /// <summary>Whether a file has only failed to be read, so that it may be whole.</summary>
    public bool MayPass { get; } = damage.InnerException is IOException or UnauthorizedAccessException;
}
