namespace KvPlatform;

/// <summary>Keeps glibc's malloc from holding on to memory that RocksDB and the JIT compiler have freed.</summary>
internal static class NativeHeap
{
    private static readonly TimeSpan TrimInterval = TimeSpan.FromSeconds(2);

    private delegate int MallocTrim(nuint keep);

    /// <summary>Returns free pages to the system regularly. By itself, malloc returns only the end of a heap.</summary>
    /// <returns>Null with another C library.</returns>
    public static IDisposable? KeepTrimmed(TimeProvider time)
    {
        if (!OperatingSystem.IsLinux() || !NativeLibrary.TryLoad("libc.so.6", out var libc)
            || !NativeLibrary.TryGetExport(libc, "malloc_trim", out var address))
            return null;
        var trim = Marshal.GetDelegateForFunctionPointer<MallocTrim>(address);
        return time.CreateTimer(_ => trim(0), null, TrimInterval, TrimInterval);
    }
}
