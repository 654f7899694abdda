namespace KvNode.Storage.Cache;

/// <summary>
/// A page of an array takes memory only once it is touched, but even a few keys would touch every page of a hash table.
/// So each array of a cache is allocated in full, and the part in use doubles as it fills. That leaves no garbage.
/// </summary>
internal static class CacheGrowth
{
    /// <summary>Each doubling of a <see cref="VersionTable"/> costs it one bit with which to tell keys apart.</summary>
    private const int MaxDoublings = 4;

    /// <summary>In bytes. The arrays of the smallest caches are below twice this, and so are used in full.</summary>
    private const int MinSize = 128 << 10;

    /// <summary>How many of an array's bytes are in use at first.</summary>
    public static int FirstSize(int size) => size >> Math.Min(MaxDoublings, int.Log2(Math.Max(1, size / MinSize)));
}
