using KvTesting.Platform;
using static KvCluster.Tests.Faults.SmallDisk;

namespace KvCluster.Tests.Crash;

/// <summary>An ext4 file system in an image file, which can lose all that was not synced.</summary>
internal sealed class LoopDisk : IDisposable
{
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
        // The call must never get a folder of the machine's own file system.
        Run("mountpoint", "-q", Path);
        Ext4.ShutDown(Path);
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
}
