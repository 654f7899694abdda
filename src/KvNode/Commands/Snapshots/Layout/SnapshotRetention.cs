namespace KvNode.Commands.Snapshots.Layout;

/// <summary>Decides which snapshots go after a save. Whatever either limit keeps stays.</summary>
/// <param name="Keep">The number of complete snapshots to keep, the new one included.</param>
/// <param name="KeepFor">Counted from the start of a snapshot.</param>
internal sealed record SnapshotRetention(int? Keep, TimeSpan? KeepFor)
{
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(7);

    public bool KeepsAll => Keep is null && KeepFor is null;

    /// <param name="id">Of the snapshot that was just saved. Its end counts as the present.</param>
    public IEnumerable<StoredSnapshot> Surplus(IEnumerable<StoredSnapshot> snapshots, string id, SnapshotManifest saved)
    {
        if (KeepsAll)
            yield break;
        var newer = 1;
        // Only earlier ones, so that two overlapping saves cannot prune each other.
        foreach (var snapshot in snapshots.Where(snapshot => string.CompareOrdinal(snapshot.Id, id) < 0)
            .OrderByDescending(snapshot => snapshot.Id, StringComparer.Ordinal))
        {
            if (snapshot.Manifest is { } manifest && IsSameSeries(manifest, saved))
            {
                var isKept = newer < Keep || saved.EndedAt - manifest.StartedAt <= KeepFor;
                if (!isKept)
                    yield return snapshot;
                // A damaged one must not displace a good one.
                if (snapshot.Status == SnapshotStatus.Complete)
                    newer++;
            }
            else if (IsAbandoned(snapshot, saved.EndedAt))
            {
                yield return snapshot;
            }
        }
    }

    /// <summary>Rings without an identity cannot be told apart.</summary>
    private static bool IsSameSeries(SnapshotManifest one, SnapshotManifest other) =>
        one.Ring is not null && (one.Ring, one.Prefix) == (other.Ring, other.Prefix);

    private static bool IsAbandoned(StoredSnapshot snapshot, DateTimeOffset now) =>
        snapshot.Status == SnapshotStatus.Unfinished
        && snapshot.Files.All(file => now - file.WrittenAt >= AbandonedAfter);
}
