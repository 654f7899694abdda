namespace KvCommands.Snapshots.Layout;

/// <summary>What a store holds under one id, as far as that shows without reading the parts.</summary>
/// <param name="Manifest">Null if there is none, or it cannot be read.</param>
/// <param name="Problem">The first damage that was noticed, as a sentence; null if none.</param>
internal sealed record StoredSnapshot(
    string Id, IReadOnlyList<StoredFile> Files, SnapshotManifest? Manifest = null, string? Problem = null)
{
    public SnapshotStatus Status => (Manifest, Problem) switch
    {
        (null, null) => SnapshotStatus.Unfinished,
        (null, _) => SnapshotStatus.Unreadable,
        (_, null) => SnapshotStatus.Complete,
        _ => SnapshotStatus.Damaged,
    };

    public bool IsMarkedAbandoned => Files.Any(file => file.Name == SnapshotNames.Abandoned);

    /// <summary>Whether only the mark is left, and perhaps a manifest that arrived after the parts had gone.</summary>
    public bool IsDiscarded =>
        IsMarkedAbandoned && Status is SnapshotStatus.Unfinished or SnapshotStatus.Damaged
        && Files.All(file => file.Name is SnapshotNames.Abandoned or SnapshotNames.Manifest);
}

internal sealed record StoredFile(string Name, long Size, DateTimeOffset WrittenAt);

internal enum SnapshotStatus
{
    Complete,

    /// <summary>It has no manifest: its save still runs, or was interrupted.</summary>
    Unfinished,

    /// <summary>A part is missing, or has the wrong size.</summary>
    Damaged,

    /// <summary>Its manifest is damaged, has a later format, or cannot be read from the store.</summary>
    Unreadable,
}
