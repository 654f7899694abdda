namespace KvHistory.Promises;

/// <summary>
/// A version is given out once: it belongs to one key and one value, or one deletion, for ever. The tombstone of a
/// value that expires has the version of the value. A lifted entry uses two: its tag and its ballot.
/// </summary>
public static class UniqueVersions
{
    private const ulong OrdinalMask = 1023;

    /// <summary>One for each version that is used twice; none when all is well.</summary>
    /// <param name="operations">Operations of which the version or the value is not known say nothing.</param>
    /// <param name="snapshots">Snapshots of any nodes and times.</param>
    /// <param name="emptied">
    /// The ordinals of nodes that have lost their disks, and so their clocks' ceilings. Such a node may repeat a
    /// version, which does harm only on the same key.
    /// </param>
    /// <param name="loaded">The version that all keys begin with, if the ring was founded from a snapshot.</param>
    public static IReadOnlyList<string> Objections(
        IEnumerable<Operation> operations, IEnumerable<ReplicaSnapshot> snapshots, IReadOnlySet<int>? emptied = null,
        ulong? loaded = null)
    {
        var inOperations = operations
            .Where(one => one is { IsAcknowledged: true, Version: not null, Kind: not OperationKind.Expire })
            .Select(operation => new Use(
                operation.Version!.Value, operation.Key, operation.Value, operation.ExpiresAt, operation));
        var inSnapshots = snapshots
            .SelectMany(snapshot => snapshot.Entries.Select(of => new Copy(snapshot.Node, of.Key, of.Value)))
            // The ballot that wrote an intent is the tag of the key's next value.
            .Where(copy => !copy.Entry.HasIntent)
            .SelectMany(copy => new[] { copy.Entry.Version, copy.Entry.Tag }.Distinct()
                .Select(version => new Use(version, copy.Key, copy.Entry.Value, copy.Entry.ExpiresAt, copy)));
        return [.. inOperations.Concat(inSnapshots)
            .GroupBy(use => (use.Version, IsShared(use.Version) ? use.Key : ""))
            .Select(ofVersion => (ofVersion.Key, Uses: Different(ofVersion)))
            .Where(ofVersion => ofVersion.Uses.Length > 1)
            .Select(ofVersion => $"version {ofVersion.Key.Version:x16} is used twice: "
                + string.Join("; ", ofVersion.Uses.Select(use => use.Where)))];

        bool IsShared(ulong version) => version == loaded || emptied?.Contains((int)(version & OrdinalMask)) == true;
    }

    private static Use[] Different(IEnumerable<Use> ofVersion)
    {
        var uses = ofVersion.DistinctBy(use => (use.Key, use.Value, use.ExpiresAt)).ToArray();
        return [.. uses.Where(use => use.Value is not null
            || !uses.Any(other => other.Key == use.Key && other.ExpiresAt is not null))];
    }

    private sealed record Copy(int Node, string Key, ReplicaEntry Entry)
    {
        public override string ToString() => $"{Key} at n{Node}: {Entry}";
    }

    private sealed record Use(ulong Version, string Key, string? Value, long? ExpiresAt, object Where);
}
