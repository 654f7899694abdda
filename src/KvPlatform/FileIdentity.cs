namespace KvPlatform;

/// <summary>
/// Tells a file from its copies. It lasts only while the file is open: afterwards the number may be reused, and overlay
/// and network file systems may give the same file another.
/// </summary>
internal readonly record struct FileIdentity(long Device, long Inode)
{
    /// <summary><c>ENOENT</c> and <c>ENOTDIR</c>.</summary>
    private static readonly int[] NoSuchFile = [2, 20];

    /// <summary>
    /// Follows links. It opens nothing, so it needs no descriptor and drops no lock. On Windows, which neither deletes
    /// nor renames the open files of a database or their folders, all paths have the same identity.
    /// </summary>
    /// <returns>Null if the path leads to no file.</returns>
    /// <exception cref="IOException">The file system cannot tell now.</exception>
    public static FileIdentity? Of(string path)
    {
        if (OperatingSystem.IsWindows())
            return default(FileIdentity);
        // FileStatus in the runtime's pal_io.h has the device at byte 88, and the inode at byte 104.
        var status = new long[32];
        if (Status(path, status) == 0)
            return new FileIdentity(status[11], status[13]);
        var error = Marshal.GetLastPInvokeError();
        return NoSuchFile.Contains(error)
            ? null
            : throw new IOException($"cannot look up {path}: {Marshal.GetPInvokeErrorMessage(error)}", error);
    }

    /// <summary>The runtime's wrapper of <c>stat</c>, for the reasons that <see cref="FileOwner.Of"/> gives.</summary>
    [DllImport("libSystem.Native", EntryPoint = "SystemNative_Stat", SetLastError = true)]
    private static extern int Status([MarshalAs(UnmanagedType.LPUTF8Str)] string path, [Out] long[] status);
}
