namespace KvCommands.Snapshots.Layout;

/// <summary>What a store holds under one id, as far as that shows without reading the parts.</summary>
/// <param name="Manifest">Null if there is none, or it cannot be read.</param>
/// <param name="Problem">The first damage that was noticed, as a sentence; null if none.</param>
internal sealed record StoredSnapshot(
    string Id, IReadOnlyList<StoredFile> Files, SnapshotManifest? Manifest = null, string? Problem = null)
{
    public ChangeChain Changes { get; init; } = ChangeChain.None;

    /// <summary>Its <see cref="Changes"/> could not be listed, so it may have any point since its start.</summary>
    public bool HasUnknownPoints { get; init; }

    /// <summary>Those of the last linked point. Only a listing for the user reads them.</summary>
    public PointTimes? Times { get; init; }

    public DateTimeOffset? CompleteUntil => Times?.CompleteUntil;

    /// <summary>Why its newest points cannot be restored, as far as a listing for the user has noticed.</summary>
    public string? ChainProblem { get; init; }

    /// <summary>Its own files and those of its changes.</summary>
    public IEnumerable<StoredFile> AllFiles => Files.Concat(Changes.Stored);

    /// <summary>The time of its newest point, whether or not that is intact; null if it has none.</summary>
    public DateTimeOffset? LastPoint => Changes.Points is [.., var last] ? last.Point : null;

    /// <summary>The status of the snapshot itself, whatever has become of its changes.</summary>
    public SnapshotStatus Status => (Manifest, Problem) switch
    {
        (null, null) => SnapshotStatus.Unfinished,
        (null, _) => SnapshotStatus.Unreadable,
        (_, null) => SnapshotStatus.Complete,
        _ => SnapshotStatus.Damaged,
    };

    public bool IsMarkedAbandoned => Files.Any(file => file.Name == SnapshotNames.Abandoned);

    /// <summary>How far its last linked point lags behind; null without such a point.</summary>
    public TimeSpan? LagAt(DateTimeOffset now) => IsUsable ? Times?.LagAt(now) : null;

    public bool IsUsable => Status == SnapshotStatus.Complete && !IsMarkedAbandoned;

    /// <summary>Whether only the mark is left, and perhaps a manifest that arrived after the parts had gone.</summary>
    public bool IsDiscarded =>
        IsMarkedAbandoned && Status is SnapshotStatus.Unfinished or SnapshotStatus.Damaged
        && AllFiles.All(file => file.Name is SnapshotNames.Abandoned or SnapshotNames.Manifest);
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
