using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace KvPlatform;

/// <summary>
/// Syncs a folder on Windows. NTFS logs a rename, so a loss of power cannot tear it, but writes that log lazily, so it
/// can undo it. Flushing a handle of the folder closes that gap for new and deleted files too, which
/// <c>MOVEFILE_WRITE_THROUGH</c> would not.
/// </summary>
[SupportedOSPlatform("windows")]
internal static class WindowsFolder
{
    /// <summary>A flush needs one of these two rights (MS-SMB2, 3.3.5.11), and a user may have only one.</summary>
    private const uint AddFile = 0x2;
    private const uint AddFolder = 0x4;

    /// <summary><c>FILE_FLAG_BACKUP_SEMANTICS</c>, without which no folder can be opened.</summary>
    private const uint OfFolder = 0x0200_0000;

    private const int AccessDenied = 5;

    /// <summary>
    /// How a file system or a server declines to flush a folder: <c>ERROR_INVALID_FUNCTION</c>, <c>_ACCESS_DENIED</c>,
    /// <c>_NOT_SUPPORTED</c>, <c>_INVALID_PARAMETER</c>.
    /// </summary>
    private static readonly int[] Unsupported = [1, AccessDenied, 50, 87];

    /// <exception cref="IOException">The sync failed; the changes may not be durable.</exception>
    public static void Sync(string path)
    {
        // A user with neither right cannot have put anything there.
        using var folder = BusyFiles.Retry(() => TryOpen(path, AddFile) ?? TryOpen(path, AddFolder));
        if (folder is null || Flush(folder))
            return;
        var error = Marshal.GetLastPInvokeError();
        if (!Unsupported.Contains(error))
            throw new IOException($"cannot sync {path}: {Marshal.GetPInvokeErrorMessage(error)}");
    }

    /// <returns>Null if the user lacks that right.</returns>
    private static SafeFileHandle? TryOpen(string path, uint right)
    {
        var name = FileNames.ForWindows(Path.GetFullPath(path));
        var folder = Open(name, right, FileShare.ReadWrite | FileShare.Delete, 0, FileMode.Open, OfFolder, 0);
        var error = Marshal.GetLastPInvokeError();
        var code = Marshal.GetHRForLastWin32Error();
        if (!folder.IsInvalid)
            return folder;
        folder.Dispose();
        return error == AccessDenied
            ? null
            : throw new IOException($"cannot open {path}: {Marshal.GetPInvokeErrorMessage(error)}", code);
    }

    [DllImport("kernel32.dll", EntryPoint = "CreateFileW", CharSet = CharSet.Unicode, SetLastError = true)]
    private static extern SafeFileHandle Open(
        string path, uint rights, FileShare share, nint security, FileMode mode, uint flags, nint template);

    [DllImport("kernel32.dll", EntryPoint = "FlushFileBuffers", SetLastError = true)]
    private static extern bool Flush(SafeFileHandle file);
}
