namespace KvPlatform;

/// <summary>
/// Copies a file's owner and group, for which .NET has no call. Windows needs none: an access list names its users.
/// </summary>
internal static class FileOwner
{
    /// <exception cref="IOException">This user may not give the file away.</exception>
    public static void Copy(string from, string to)
    {
        if (!OperatingSystem.IsWindows() && Of(from) is var owner && owner != Of(to)
            && ChangeOwner(to, owner.User, owner.Group) != 0)
        {
            throw new IOException($"cannot keep the owner of {from}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    /// <summary>
    /// Asks the runtime's own wrapper of <c>stat</c>. The C library's structure differs by system and architecture,
    /// glibc exports the function only from 2.33, and <c>statx</c> is missing from macOS and from musl before 1.2.5.
    /// </summary>
    internal static (uint User, uint Group) Of(string path)
    {
        // FileStatus in the runtime's pal_io.h begins with flags, mode, user and group. The rest fits easily.
        var status = new uint[64];
        return Status(path, status) == 0
            ? (status[2], status[3])
            : throw new IOException($"cannot read the owner of {path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [DllImport("libSystem.Native", EntryPoint = "SystemNative_Stat", SetLastError = true)]
    private static extern int Status([MarshalAs(UnmanagedType.LPUTF8Str)] string path, [Out] uint[] status);

    [DllImport("libc", EntryPoint = "lchown", SetLastError = true)]
    private static extern int ChangeOwner([MarshalAs(UnmanagedType.LPUTF8Str)] string path, uint user, uint group);
}
