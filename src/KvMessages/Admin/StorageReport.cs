namespace KvMessages.Admin;

/// <summary>What a node holds.</summary>
/// <param name="Entries">Keys with a value or a tombstone, in table and memory; what is in both may count
/// twice.</param>
/// <param name="TableBytes">The size of the entry table on disk.</param>
/// <param name="MemtableBytes">The size of the entries that are in memory and in the journal.</param>
/// <param name="MemoryBytes">The working set of the process.</param>
/// <param name="DamagedRows">Rows and key ranges that are known to be damaged.</param>
public sealed record StorageReport(
    long Entries, long TableBytes, long MemtableBytes, long MemoryBytes, long DamagedRows)
{
    /// <summary>On the data disk; null if the entries are in a database, or the node's release does not say.</summary>
    public long? FreeBytes { get; init; }

    /// <summary>What keeps the node from reading or storing; null = nothing.</summary>
    public IReadOnlyList<StorageFault>? Faults { get; init; }
}

/// <summary>A fault of a node's storage.</summary>
/// <param name="Code">As <see cref="HealthReason.Code"/>.</param>
/// <param name="Detail">What the node has observed, for a person.</param>
public sealed record StorageFault(string Code, string Detail);
