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

    /// <returns>
    /// The plan without the snapshots that may hold later writes than their successors, or whose changes have added far
    /// more entries than their successors have; but with those of a follower that it has spared for expired values.
    /// </returns>
    /// <exception cref="DamagedSuccessor">Nothing may be pruned.</exception>
    /// <exception cref="InvalidDataException">A file cannot be read for now.</exception>
    public PrunePlan Confirm(IReadOnlyList<StoredSnapshot> snapshots, PrunePlan plan)
    {
        var peaks = new ChainPeaks(store);
        plan = WithoutDropsByExpiry(snapshots, plan, peaks);
        var (surplus, spared) = (new List<StoredSnapshot>(), plan.Spared.ToList());
        foreach (var successor in SnapshotRetention.Successors(snapshots, plan))
        {
            var older = plan.Surplus.Where(old => SnapshotRetention.AreOfOneSeries(old, successor)).ToList();
            foreach (var old in VerifyFor(successor, older))
            {
                if (!plan.AcceptsDrop && old.IsUsable && old.Manifest!.Followed
                    && peaks.Between(old, successor) is { } drop)
                    spared.Add(drop);
                else
                    surplus.Add(old);
            }
        }

        return plan with { Surplus = surplus, Spared = spared };
    }

    private static PrunePlan WithoutDropsByExpiry(
        IReadOnlyList<StoredSnapshot> snapshots, PrunePlan plan, ChainPeaks peaks)
    {
        var byExpiry = plan.Spared.ToLookup(drop =>
            drop.Old is { IsUsable: true, Manifest: { Followed: true, Ring: { } ring } manifest }
            && SnapshotRetention.NewestFollowed(snapshots, ring, manifest.Prefix) is { } newest
            && IsDueToExpiry(drop, newest));
        return plan with
        {
            Surplus = [.. plan.Surplus, .. byExpiry[true].Select(drop => drop.Old)],
            Spared = [.. byExpiry[false]],
        };

        bool IsDueToExpiry(SharpDrop drop, StoredSnapshot newest)
        {
            try
            {
                return peaks.IsDueToExpiry(drop, newest);
            }
            catch (InvalidDataException e) when (!DamagedSuccessor.IsFailedRead(e))
            {
                throw new DamagedSuccessor(newest.Id, e);
            }
        }
    }

    /// <returns>Those of the older snapshots that the successor replaces.</returns>
    private List<StoredSnapshot> VerifyFor(StoredSnapshot successor, List<StoredSnapshot> older)
    {
        try
        {
            var replaced = ReplacedBy(successor, older);
            if (replaced.Count > 0)
                Verify(successor, replaced.Max(old => old.LastPoint) ?? DateTimeOffset.MinValue);
            return replaced;
        }
        catch (InvalidDataException e)
        {
            throw new DamagedSuccessor(successor.Id, e);
        }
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

    /// <inheritdoc cref="IsFailedRead"/>
    public bool MayPass { get; } = IsFailedRead(damage);

    /// <summary>Whether a file has only failed to be read, so that it may be whole.</summary>
    public static bool IsFailedRead(Exception damage) => damage.InnerException is { } cause
        && (cause is IOException or UnauthorizedAccessException || IsFailedRead(cause));
}
