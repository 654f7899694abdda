using System.Runtime.InteropServices;

namespace KvNode.Commands;

/// <summary>Keeps glibc's malloc from holding on to memory that RocksDB and the JIT compiler have freed.</summary>
internal static class NativeHeap
{
    // The parameters M_MMAP_THRESHOLD and M_ARENA_MAX of mallopt(3).
    private const int MmapThreshold = -3;
    private const int ArenaMax = -8;

    private static readonly TimeSpan TrimInterval = TimeSpan.FromSeconds(2);

    private delegate int Mallopt(int parameter, int value);

    private delegate int MallocTrim(nuint keep);

    /// <summary>Leaves alone what the environment sets, and does nothing with another C library.</summary>
    public static void Limit()
    {
        if (Function<Mallopt>("mallopt") is not { } mallopt)
            return;
        // The default is eight arenas per core.
        if (Environment.GetEnvironmentVariable("MALLOC_ARENA_MAX") is null)
            mallopt(ArenaMax, Environment.ProcessorCount);
        // Unless it is set, the threshold grows, and the blocks of flushed memtables stay in the heap.
        if (Environment.GetEnvironmentVariable("MALLOC_MMAP_THRESHOLD_") is null)
            mallopt(MmapThreshold, 1 << 20);
    }

    /// <summary>Returns free pages to the system regularly. By itself, malloc returns only the end of a heap.</summary>
    /// <returns>Null with another C library.</returns>
    public static IDisposable? KeepTrimmed(TimeProvider time) => Function<MallocTrim>("malloc_trim") is { } trim
        ? time.CreateTimer(_ => trim(0), null, TrimInterval, TrimInterval)
        : null;

    private static T? Function<T>(string name)
        where T : Delegate =>
        NativeLibrary.TryLoad("libc.so.6", out var libc) && NativeLibrary.TryGetExport(libc, name, out var address)
            ? Marshal.GetDelegateForFunctionPointer<T>(address)
            : null;
}
