using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace KvNode.Files;

/// <summary>
/// Syncs files to disk. <see cref="RandomAccess.FlushToDisk"/> does the same, but on Unix it does not report failures
/// (as of .NET 10).
/// </summary>
internal static class DiskSync
{
    private const int Interrupted = 4;
    private const int ReadOnly = 0;

    /// <summary>Flushes the stream's buffer, then syncs the file.</summary>
    public static void Sync(FileStream file)
    {
        file.Flush();
        Sync(file.SafeFileHandle, file.Name);
    }

    /// <exception cref="IOException">The sync failed; it is unknown which writes reached the disk.</exception>
    public static void Sync(SafeFileHandle file, string path)
    {
        if (OperatingSystem.IsWindows())
        {
            RandomAccess.FlushToDisk(file);
            return;
        }

        while (FSync(file) != 0)
        {
            var error = Marshal.GetLastPInvokeError();
            if (error != Interrupted)
                throw new IOException($"cannot sync {path}: {Marshal.GetPInvokeErrorMessage(error)}");
        }
    }

    /// <summary>Writes a small file atomically: a crash leaves either the old content or all of the new.</summary>
    /// <exception cref="IOException">The file may still have its old content.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content)
    {
        var made = path + ".new";
        using (var file = File.Create(made))
        {
            file.Write(content);
            Sync(file);
        }

        File.Move(made, path, overwrite: true);
        SyncFolder(Path.GetDirectoryName(path)!);
    }

    /// <summary>Makes the creation and renaming of files in the folder durable.</summary>
    /// <exception cref="IOException">The sync failed; the changes may not be durable.</exception>
    public static void SyncFolder(string path)
    {
        // Windows has no such call and does not need one.
        if (OperatingSystem.IsWindows())
            return;
        var descriptor = Open(path, ReadOnly);
        if (descriptor < 0)
            throw new IOException($"cannot open {path}: {Marshal.GetLastPInvokeErrorMessage()}");
        using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        Sync(folder, path);
    }

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int FSync(SafeFileHandle file);
}
