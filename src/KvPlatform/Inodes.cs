namespace KvPlatform;

/// <summary>Each file takes an inode. A disk without a free one fails with the same error as a full disk.</summary>
internal static class Inodes
{
    // In Linux's struct statvfs on 64-bit systems, for glibc and musl: f_files and f_favail, and more than its size.
    private const int Total = 5;
    private const int Available = 7;
    private const int Words = 32;

    /// <summary>
    /// Null if the disk cannot be asked, or has no fixed number of inodes: Btrfs reports a total of 0, and the usual
    /// file systems of macOS and Windows have no such limit.
    /// </summary>
    public static long? Free(string folder)
    {
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess)
            return null;
        var fields = new ulong[Words];
        return Measure(Encoding.UTF8.GetBytes(folder + '\0'), fields) == 0 && fields[Total] > 0
            ? long.CreateSaturating(fields[Available])
            : null;
    }

    [DllImport("libc", EntryPoint = "statvfs")]
    private static extern int Measure(byte[] path, [Out] ulong[] fields);
}
