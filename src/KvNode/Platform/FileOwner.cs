using System.Runtime.InteropServices;

namespace KvNode.Platform;

/// <summary>Copies a file's owner and group on Linux, for which .NET has no call.</summary>
internal static class FileOwner
{
    private const int WorkingDirectory = -100;

    /// <summary><c>STATX_UID | STATX_GID</c>.</summary>
    private const uint UserAndGroup = 0x18;

    /// <exception cref="IOException">This user may not give the file away.</exception>
    public static void Copy(string from, string to)
    {
        if (OperatingSystem.IsLinux() && Of(from) is var owner && owner != Of(to)
            && ChangeOwner(to, owner.User, owner.Group) != 0)
        {
            throw new IOException($"cannot keep the owner of {from}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    private static (uint User, uint Group) Of(string path)
    {
        // Unlike struct stat, struct statx is the same on every processor: 256 bytes, with the ids at 20 and 24.
        var status = new uint[64];
        return Status(WorkingDirectory, path, 0, UserAndGroup, status) == 0
            ? (status[5], status[6])
            : throw new IOException($"cannot read the owner of {path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [DllImport("libc", EntryPoint = "statx", SetLastError = true)]
    private static extern int Status(
        int folder, [MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags, uint mask, [Out] uint[] status);

    [DllImport("libc", EntryPoint = "lchown", SetLastError = true)]
    private static extern int ChangeOwner([MarshalAs(UnmanagedType.LPUTF8Str)] string path, uint user, uint group);
}
