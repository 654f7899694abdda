using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static KvCluster.Tests.Faults.SmallDisk;

namespace KvCluster.Tests.Crash;

/// <summary>An ext4 file system in an image file, which can lose all that was not synced.</summary>
internal sealed class LoopDisk : IDisposable
{
    /// <summary><c>EXT4_IOC_SHUTDOWN</c>.</summary>
    private const nuint Shutdown = 0x8004587D;

    /// <summary><c>EXT4_GOING_FLAGS_NOLOGFLUSH</c>: writes neither data nor the file system's log.</summary>
    private const uint NoLogFlush = 2;

    private readonly TestFolder _folder = new();

    public LoopDisk()
    {
        Directory.CreateDirectory(Path);
        using (var image = File.Create(Image))
            image.SetLength(1L << 30);
        Run("mkfs.ext4", "-q", Image);
        Mount();
    }

    public string Path => System.IO.Path.Combine(_folder.Path, "disk");

    private string Image => System.IO.Path.Combine(_folder.Path, "image");

    /// <summary>From now on nothing reaches the image.</summary>
    public void CutPower()
    {
        // The call takes any file of the file system, and must never get one of the machine's own.
        Run("mountpoint", "-q", Path);
        using var file = File.OpenHandle(System.IO.Path.Combine(Path, "handle"), FileMode.OpenOrCreate);
        if (Control(file, Shutdown, NoLogFlush) != 0)
            throw new IOException($"cannot shut {Path} down: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <summary>Call it when no process has a file open.</summary>
    public void RestorePower()
    {
        Run("umount", Path);
        Mount();
    }

    public void Dispose()
    {
        Run("umount", "-l", Path);
        _folder.Dispose();
    }

    private void Mount() => Run("mount", "-o", "loop", Image, Path);

    [DllImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static extern int Control(SafeFileHandle file, nuint request, in uint flags);
}
