namespace KvCommands.Snapshots.Layout;

/// <summary>Decides which snapshot is meant when the user names none.</summary>
internal static class SnapshotChoice
{
    /// <returns>The newest that was finished, even if it is damaged: going back is the user's decision.</returns>
    /// <exception cref="CommandFailure">There is none, or the newest may not be the one that is meant.</exception>
    public static StoredSnapshot Newest(IReadOnlyList<StoredSnapshot> snapshots, string store)
    {
        var manifests = snapshots.Select(snapshot => snapshot.Manifest).OfType<SnapshotManifest>().ToList();
        // After a disaster, the newest may be of the empty ring that has replaced the lost one.
        RequireOne(manifests.DistinctBy(manifest => manifest.Ring).Count(), "rings");
        RequireOne(manifests.DistinctBy(manifest => manifest.Prefix).Count(), "prefixes");
        var finished = snapshots.Where(snapshot => snapshot.Status != SnapshotStatus.Unfinished);
        return finished.MaxBy(snapshot => snapshot.Id, StringComparer.Ordinal) ?? throw new CommandFailure(
            ExitCode.Failure,
            snapshots.Count == 0
                ? $"{store} holds no snapshots. Name the place that was given to 'akka-kv snapshot save'."
                : $"{store} holds only unfinished snapshots. Their saves are still running, or were interrupted.");

        void RequireOne(int count, string what)
        {
            if (count > 1)
            {
                throw CommandFailure.Usage(
                    $"{store} holds snapshots of {count} {what}, so the newest may not be the one you want. "
                    + "Choose one with --id; 'akka-kv snapshot list' shows them.");
            }
        }
    }
}
