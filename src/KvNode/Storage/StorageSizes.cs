namespace KvNode.Storage;

/// <summary>What a node's caches and compactions get where the configuration says <c>auto</c>. In bytes.</summary>
/// <remarks>
/// A large cache takes its memory only as it fills, unless Linux's transparent huge pages are set to <c>always</c>.
/// </remarks>
/// <param name="PageCache">For RocksDB's blocks, outside .NET's heap; for the rows of any other table, on it.</param>
/// <param name="IndexCache">For the blocks of RocksDB's index of digests, outside the heap.</param>
/// <param name="EntryCache">On the heap.</param>
/// <param name="VersionCache">On the heap.</param>
internal sealed record StorageSizes(
    int PageCache, int IndexCache, int EntryCache, int VersionCache, int CompactionThreads)
{
    private const int Mebibyte = 1 << 20;

    /// <summary>The heap limit in a container of 512 MiB, which <see cref="Smallest"/> fills.</summary>
    private const long SmallestHeap = 384 * Mebibyte;

    /// <summary>One thread flushes, and a few suffice to merge what it writes.</summary>
    private const int MaxThreads = 4;

    public static StorageSizes Smallest { get; } = new(8 * Mebibyte, Mebibyte, 16 * Mebibyte, 4 * Mebibyte, 1);

    /// <summary>
    /// Takes nothing from the budgets for requests, which limit the size of values. RocksDB grows into the part of a
    /// container that is outside the heap, and the other caches into the heap that those budgets leave.
    /// </summary>
    /// <param name="heapLimit">The machine's memory if the heap has no limit.</param>
    /// <param name="outsideHeap">What a full heap leaves of the memory; null = the heap has no limit.</param>
    /// <param name="unclaimedHeap">What a node with the smallest caches leaves of the heap; may be negative.</param>
    /// <param name="cores">Within a container's limit.</param>
    /// <param name="usesRocks">Whether the state is RocksDB.</param>
    public static StorageSizes Of(long heapLimit, long? outsideHeap, long unclaimedHeap, int cores, bool usesRocks)
    {
        // The shares below fit into a third of the heap limit, which is what .NET leaves of a container by default.
        var basis = outsideHeap is { } outside ? Math.Min(heapLimit, 3 * outside) : heapLimit;
        var further = usesRocks ? Math.Max(0, basis - SmallestHeap) : 0;
        return new(
            Grown(Smallest.PageCache, further / 8, maxMebibytes: 1024),
            Grown(Smallest.IndexCache, further / 32, maxMebibytes: 256),
            Grown(Smallest.EntryCache, unclaimedHeap / 32, maxMebibytes: 512),
            Grown(Smallest.VersionCache, unclaimedHeap / 128, maxMebibytes: 128),
            // Each compaction has buffers, and a small container without a CPU limit sees all cores.
            (int)Math.Clamp(Math.Min(cores / 2, 1 + further / SmallestHeap), 1, MaxThreads));
    }

    private static int Grown(int smallest, long more, int maxMebibytes) =>
        (int)Math.Clamp((smallest + more) / Mebibyte, smallest / Mebibyte, maxMebibytes) * Mebibyte;
}
