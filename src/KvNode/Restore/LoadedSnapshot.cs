namespace KvNode.Restore;

/// <summary>The snapshot that a founder has loaded in place of a backup.</summary>
/// <param name="Version">The <see cref="KvMessages.Version.Value"/> of every loaded entry.</param>
internal sealed record LoadedSnapshot(string Id, ulong Version)
{
    /// <summary>The latest expiry of an entry that was skipped as expired, in Unix milliseconds; 0 = none.</summary>
    public long SkippedUntil { get; init; }
}
