using KvPlatform.Text;

namespace KvCommands.Snapshots;

/// <summary>Describes snapshots, for people and for scripts.</summary>
internal static class SnapshotText
{
    public const string EarlierRelease = "Saved by an earlier release, which could save only part of a transaction";

    public static string Summary(SnapshotManifest manifest) =>
        Progress.Entries(manifest.Entries)
        + (manifest.Prefix == "" ? "" : $" under {Cells.Quote(manifest.Prefix)}")
        + (manifest.Ring is { } ring ? $" of the ring {ring}" : "");

    /// <returns>Null unless some of them were saved without regard to transactions.</returns>
    public static string? Caveat(IEnumerable<StoredSnapshot> snapshots)
    {
        var ids = snapshots.Where(snapshot => snapshot.Manifest is { WholeTransactions: false })
            .Select(snapshot => snapshot.Id).ToList();
        return ids.Count == 0 ? null : $"{EarlierRelease}: {string.Join(", ", ids)}.";
    }

    /// <returns>Null unless its save has left a node out.</returns>
    public static string? LeftOutWarning(string id, SnapshotManifest? manifest) => manifest?.LeftOut is [_, ..] nodes
        ? $"The snapshot {id} was saved without {string.Join(" and ", nodes)}, so it may lack writes that were made "
            + "below a quorum, as with ack=1."
        : null;

    public static string Table(IEnumerable<StoredSnapshot> snapshots) => TextTable.Of(
        ["id", "status", "started", "took", "ring", "entries", "size", "prefix"], snapshots.Select(RowOf));

    /// <summary>The default encoder escapes everything but printable ASCII.</summary>
    public static string JsonLines(IEnumerable<StoredSnapshot> snapshots) => string.Join(
        '\n',
        from snapshot in snapshots
        let manifest = snapshot.Manifest
        select JsonSerializer.Serialize(new
        {
            id = snapshot.Id,
            status = StatusOf(snapshot),
            startedAt = manifest is null ? null : Cells.Time(manifest.StartedAt),
            endedAt = manifest is null ? null : Cells.Time(manifest.EndedAt),
            ring = manifest?.Ring,
            prefix = manifest?.Prefix,
            entries = manifest?.Entries,
            size = snapshot.Files.Sum(file => file.Size),
            problem = snapshot.Problem,
            wholeTransactions = manifest?.WholeTransactions,
            leftOut = manifest?.LeftOut,
        }));

    private static string[] RowOf(StoredSnapshot snapshot)
    {
        if (snapshot.Manifest is not { } manifest)
            return [snapshot.Id, StatusOf(snapshot), "-", "-", "-", "-", SizeOf(snapshot), ""];
        var status = StatusOf(snapshot) + (manifest.LeftOut is [_, ..] ? " (node left out)" : "");
        return
        [
            snapshot.Id, status, $"{manifest.StartedAt:u}",
            $"{(manifest.EndedAt - manifest.StartedAt).TotalSeconds:N1} s", Escaping.Field(manifest.Ring ?? "-"),
            $"{manifest.Entries:N0}", SizeOf(snapshot), Escaping.Field(manifest.Prefix),
        ];
    }

    private static string StatusOf(StoredSnapshot snapshot) => snapshot.Status.ToString().ToLowerInvariant();

    private static string SizeOf(StoredSnapshot snapshot) => Display.Bytes(snapshot.Files.Sum(file => file.Size));
}
