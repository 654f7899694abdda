namespace KvNode.Restore;

/// <summary>
/// What a backup knows of deletions. Each list has one time for each partition, in Unix milliseconds. When the backup
/// was taken says little, since its node may just have returned from a long absence.
/// </summary>
/// <param name="CurrentUntil">The backup holds no value that was deleted before then; null = no value at all.</param>
/// <param name="CollectedUntil">The backup may lack the tombstones from before then.</param>
internal sealed record BackupWatermarks(IReadOnlyList<long?> CurrentUntil, IReadOnlyList<long> CollectedUntil)
{
    /// <summary>Whether a manifest has given every partition its times.</summary>
    internal bool IsComplete => CurrentUntil?.Count == Key.Partitions && CollectedUntil?.Count == Key.Partitions;

    /// <summary>The same times for all partitions, which is all that a database dump records.</summary>
    public static BackupWatermarks Uniform(long currentUntil, long collectedUntil) => new(
        [.. Enumerable.Repeat<long?>(currentUntil, Key.Partitions)],
        [.. Enumerable.Repeat(collectedUntil, Key.Partitions)]);

    /// <summary>Adds the tombstones that the node may have collected while its entries were copied.</summary>
    public BackupWatermarks Until(BackupWatermarks later) =>
        this with { CollectedUntil = [.. CollectedUntil.Zip(later.CollectedUntil, Math.Max)] };

    /// <summary>Narrows the times down to the backup's values: none was deleted before it was written.</summary>
    public BackupWatermarks For(IEnumerable<Entry> entries)
    {
        var current = new long?[Key.Partitions];
        foreach (var value in entries.Where(entry => !entry.IsTombstone))
        {
            var partition = value.Key.Partition;
            var aliveAt = Math.Max(value.Version.Milliseconds, CurrentUntil[partition] ?? 0);
            current[partition] = Math.Min(aliveAt, current[partition] ?? aliveAt);
        }

        return this with { CurrentUntil = current };
    }

    /// <summary>The partitions in which this backup may hold a value whose tombstone the other has dropped.</summary>
    public int[] Behind(BackupWatermarks other) =>
        [.. Enumerable.Range(0, Key.Partitions).Where(one => CurrentUntil[one] < other.CollectedUntil[one])];
}
