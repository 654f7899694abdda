using KvPlatform.Loops;
using Microsoft.Win32.SafeHandles;

namespace KvPlatform;

/// <summary>
/// Syncs files to disk. <see cref="RandomAccess.FlushToDisk"/> does the same, but on Unix it hides <c>EROFS</c> (as of
/// .NET 11). That is the error of a disk that has turned read-only, whose lost writes would then be acknowledged.
/// </summary>
internal static class DiskSync
{
    private const int Interrupted = 4;
    private const int ReadOnly = 0;

    /// <summary><c>F_FULLFSYNC</c> of macOS.</summary>
    private const int FullSync = 51;

    /// <summary>How a file system of macOS declines that: <c>EINVAL</c>, <c>ENOTTY</c>, <c>ENOTSUP</c>.</summary>
    private static readonly int[] Unsupported = [22, 25, 45];

    /// <summary>Flushes the stream's buffer, then syncs the file.</summary>
    public static void Sync(FileStream file)
    {
        file.Flush();
        Sync(file.SafeFileHandle, file.Name);
    }

    /// <exception cref="IOException">The sync failed; it is unknown which writes reached the disk.</exception>
    public static void Sync(SafeFileHandle file, string path)
    {
        Loop.MustNotBlock("a sync of a file");
        if (OperatingSystem.IsWindows())
        {
            RandomAccess.FlushToDisk(file);
            return;
        }

        var error = OperatingSystem.IsMacOS()
            ? SyncOnMacOS(() => ErrorOf(() => Control(file, FullSync)), () => ErrorOf(() => FSync(file)))
            : ErrorOf(() => FSync(file));
        ThrowIfFailed(error, path);
    }

    /// <summary>
    /// Syncs a file's content and length. On Linux that leaves out its times, which would cost a commit of the file
    /// system; the other systems have no such call that also empties the drive's cache.
    /// </summary>
    /// <inheritdoc cref="Sync(SafeFileHandle, string)" path="/exception"/>
    public static void SyncData(SafeFileHandle file, string path)
    {
        Loop.MustNotBlock("a sync of a file");
        if (OperatingSystem.IsLinux())
            ThrowIfFailed(ErrorOf(() => FDataSync(file)), path);
        else
            Sync(file, path);
    }

    /// <summary>Creates a folder and any missing parents, so that a loss of power cannot take them again.</summary>
    /// <param name="isPrivate">Whether each new folder is closed to other users.</param>
    /// <exception cref="IOException">A folder cannot be created, or may not be durable.</exception>
    public static void CreateFolder(string path, bool isPrivate = false)
    {
        var folder = new DirectoryInfo(path);
        if (folder.Exists)
            return;
        // On Windows, a root can be missing too: a drive or a share.
        var parent = folder.Parent ?? throw new DirectoryNotFoundException($"{folder.FullName} cannot be reached");
        CreateFolder(parent.FullName, isPrivate);
        if (isPrivate)
            OwnerOnly.CreateFolder(path);
        else
            folder.Create();
        SyncFolder(parent.FullName);
    }

    /// <summary>Writes a small file atomically: a crash leaves either the old content or all of the new.</summary>
    /// <exception cref="IOException">The file may still have its old content.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content)
    {
        var made = DraftOf(path);
        using (var file = BusyFiles.Retry(() => File.Create(made)))
        {
            file.Write(content);
            Sync(file);
        }

        BusyFiles.Move(made, path);
        SyncFolder(Path.GetDirectoryName(path)!);
    }

    /// <summary>The file that a failed or interrupted <see cref="Replace"/> may leave behind.</summary>
    public static string DraftOf(string path) => path + ".new";

    /// <summary>Makes the creation and renaming of files in the folder durable.</summary>
    /// <exception cref="IOException">The sync failed; the changes may not be durable.</exception>
    public static void SyncFolder(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            WindowsFolder.Sync(path);
            return;
        }

        var descriptor = Open(path, ReadOnly);
        if (descriptor < 0)
        {
            var error = Marshal.GetLastPInvokeError();
            throw new IOException($"cannot open {path}: {Marshal.GetPInvokeErrorMessage(error)}", error);
        }

        using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        Sync(folder, path);
    }

    /// <summary>
    /// On macOS, <c>fsync</c> leaves the data in the drive's cache. It is used only where the file system knows no
    /// <c>F_FULLFSYNC</c>, as on network shares: after any other error its success would hide a loss.
    /// </summary>
    /// <returns>Like both arguments, an <c>errno</c>; 0 = success.</returns>
    internal static int SyncOnMacOS(Func<int> fullSync, Func<int> fsync) =>
        fullSync() is var error && Unsupported.Contains(error) ? fsync() : error;

    private static void ThrowIfFailed(int error, string path)
    {
        if (error != 0)
            throw new IOException($"cannot sync {path}: {Marshal.GetPInvokeErrorMessage(error)}");
    }

    /// <summary>Repeats a system call while signals interrupt it.</summary>
    /// <returns>Its <c>errno</c>; 0 = success.</returns>
    private static int ErrorOf(Func<int> call)
    {
        while (call() == -1)
        {
            if (Marshal.GetLastPInvokeError() is var error and not Interrupted)
                return error;
        }

        return 0;
    }

    // fcntl and open are variadic. Apple's Arm CPUs pass further arguments on the stack, so add none here.
    [DllImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static extern int Control(SafeFileHandle file, int command);

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int FSync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static extern int FDataSync(SafeFileHandle file);
}
