using System.Runtime.InteropServices;

namespace KvNode.Commands;

/// <summary>Keeps glibc's malloc from holding on to memory that RocksDB and the JIT compiler have freed.</summary>
internal static class NativeHeap
{
    // The parameters M_MMAP_THRESHOLD and M_ARENA_MAX of mallopt(3).
    private const int MmapThreshold = -3;
    private const int ArenaMax = -8;

    private delegate int Mallopt(int parameter, int value);

    /// <summary>Leaves alone what the environment sets, and does nothing with another C library.</summary>
    public static void Limit()
    {
        if (!NativeLibrary.TryLoad("libc.so.6", out var libc)
            || !NativeLibrary.TryGetExport(libc, "mallopt", out var address))
            return;
        var mallopt = Marshal.GetDelegateForFunctionPointer<Mallopt>(address);
        // The default is eight arenas per core.
        if (Environment.GetEnvironmentVariable("MALLOC_ARENA_MAX") is null)
            mallopt(ArenaMax, Environment.ProcessorCount);
        // Unless it is set, the threshold grows, and the blocks of flushed memtables stay in the heap.
        if (Environment.GetEnvironmentVariable("MALLOC_MMAP_THRESHOLD_") is null)
            mallopt(MmapThreshold, 1 << 20);
    }
}
