namespace KvCommands.Snapshots.Archive;

/// <summary>What the user has chosen for a follower.</summary>
/// <param name="KeepFor">How far back the points must reach; null = nothing is pruned.</param>
/// <param name="SnapshotEvery">The time from the start of one snapshot to that of the next.</param>
internal sealed record FollowSettings(string Prefix, TimeSpan? KeepFor, TimeSpan SnapshotEvery)
{
    /// <summary>How long a save waits while the ring has no view to spare.</summary>
    public TimeSpan ViewTimeout { get; init; } = WholeListing.DefaultTimeout;

    /// <summary>The bytes of lines after which a part ends, or a file of changes that has reached no point.</summary>
    public int FileLength { get; init; } = SnapshotPart.FullLength;
}
