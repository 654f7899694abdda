using System.Text.Json.Nodes;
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

    /// <summary>Where points were looked for.</summary>
    public static string Source(string store, string? id) => id is null ? store : $"the snapshot {id}";

    /// <summary>Says what a restore or a revert uses.</summary>
    public static void Introduce(SavedState saved, Progress progress)
    {
        progress.Note($"Using the snapshot {saved.SnapshotId}: {Summary(saved.Manifest)}.");
        if (saved.PointNote is { } note)
            progress.Note(note);
        if (!saved.Manifest.WholeTransactions)
            progress.Note($"{EarlierRelease}.");
        progress.Warn(LeftOutWarning(saved.SnapshotId, saved.Manifest));
    }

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

    /// <summary>It has columns for points only if a follower has saved one of the snapshots.</summary>
    public static string Table(IReadOnlyList<StoredSnapshot> snapshots)
    {
        string[] columns = ["id", "status", "started", "took", "ring", "entries", "size", "prefix"];
        return snapshots.Any(snapshot => snapshot.Manifest is { Followed: true })
            ? TextTable.Of(
                [.. columns[..^1], "first point", "last point", columns[^1]],
                from snapshot in snapshots
                let row = RowOf(snapshot)
                let points = PointsOf(snapshot)
                select (string[])[.. row[..^1], points.First ?? "-", points.Last ?? "-", row[^1]])
            : TextTable.Of(columns, snapshots.Select(RowOf));
    }

    /// <summary>The default encoder escapes everything but printable ASCII.</summary>
    public static string JsonLines(IEnumerable<StoredSnapshot> snapshots) =>
        string.Join('\n', snapshots.Select(snapshot => JsonOf(snapshot).ToJsonString()));

    private static JsonNode JsonOf(StoredSnapshot snapshot)
    {
        var manifest = snapshot.Manifest;
        var json = JsonSerializer.SerializeToNode(new
        {
            id = snapshot.Id,
            status = StatusOf(snapshot),
            startedAt = TimeOf(manifest?.StartedAt),
            endedAt = TimeOf(manifest?.EndedAt),
            ring = manifest?.Ring,
            prefix = manifest?.Prefix,
            entries = manifest?.Entries,
            size = snapshot.AllFiles.Sum(file => file.Size),
            problem = snapshot.Problem ?? snapshot.ChainProblem,
            wholeTransactions = manifest?.WholeTransactions,
            leftOut = manifest?.LeftOut,
        })!;
        if (manifest is { Followed: true })
        {
            (json["firstPoint"], json["lastPoint"]) = PointsOf(snapshot);
            json["completeUntil"] = TimeOf(snapshot.CompleteUntil);
        }

        return json;
    }

    /// <summary>Leaves out the points behind a missing file.</summary>
    private static (string? First, string? Last) PointsOf(StoredSnapshot snapshot) => (
        TimeOf(snapshot.Changes.Points.FirstOrDefault(snapshot.Changes.IsLinked)?.Point),
        TimeOf(snapshot.Changes.LastLinkedPoint?.Point));

    private static string? TimeOf(DateTimeOffset? time) => time is { } known ? Cells.Time(known) : null;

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

    private static string StatusOf(StoredSnapshot snapshot) =>
        (snapshot.ChainProblem is null ? snapshot.Status : SnapshotStatus.Damaged).ToString().ToLowerInvariant();

    private static string SizeOf(StoredSnapshot snapshot) => Display.Bytes(snapshot.AllFiles.Sum(file => file.Size));
}
