using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace KvNode.Files;

/// <summary>
/// Brings to the disk what was written to a file. <see cref="RandomAccess.FlushToDisk"/> does so, too, but on Unix it
/// says nothing when that fails (as of .NET 10).
/// </summary>
internal static class DiskSync
{
    private const int Interrupted = 4;
    private const int ReadOnly = 0;

    /// <summary>As below, with what the stream holds back.</summary>
    public static void Sync(FileStream file)
    {
        file.Flush();
        Sync(file.SafeFileHandle, file.Name);
    }

    /// <exception cref="IOException">Nobody knows what of it is on the disk.</exception>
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

    /// <summary>Writes a small file, so that a crash leaves either the former one or all of the new one.</summary>
    /// <exception cref="IOException">It may still be the former one.</exception>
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

    /// <summary>A file that was made or renamed in there has its name for good.</summary>
    /// <exception cref="IOException">Nobody knows whether it has.</exception>
    public static void SyncFolder(string path)
    {
        // Windows has no such call, and does it by itself.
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
