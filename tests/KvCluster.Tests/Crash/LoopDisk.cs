using System.Diagnostics;
using KvTesting.Platform;
using static KvCluster.Tests.Faults.SmallDisk;

namespace KvCluster.Tests.Crash;

/// <summary>An ext4 file system in an image file, which can fail, freeze, or lose what was not synced.</summary>
internal sealed class LoopDisk : IDisposable
{
    // It thaws when its input ends, so also if the test is killed: not even kill -9 ends a process that waits there.
    private const string FreezeForNow =
        """trap '' HUP INT TERM PIPE; fsfreeze -f "$0" || exit; echo frozen; read -r _; fsfreeze -u "$0" """;

    private readonly TestFolder _folder = new();
    private Process? _freezer;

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

    /// <summary>Ends these nodes, and mounts the image again without what was not synced.</summary>
    public async Task CutPowerUnder(params IReadOnlyList<Node> running)
    {
        // A node that still ran would see its disk fail, which no machine without power does.
        foreach (var node in running)
            node.Pause();
        await Eventually.Holds(
            () => running.All(node => LinuxProcess.Of(node.Process.Id).IsPaused), "the nodes are paused");
        EnsureMounted();
        Ext4.ShutDown(Path);
        await Task.WhenAll(running.Select(node => node.Kill()));
        Remount();
    }

    /// <summary>Turns read-only under its open files, as after an error, until <see cref="Remount"/>.</summary>
    public void Abort()
    {
        EnsureMounted();
        Run("mount", "-o", "remount,abort", Path);
    }

    /// <summary>Every write blocks until <see cref="Thaw"/>.</summary>
    public void Freeze()
    {
        EnsureMounted();
        _freezer = Process.Start(new ProcessStartInfo("sh", ["-c", FreezeForNow, Path])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        if (_freezer.StandardOutput.ReadLine() != "frozen")
            throw new InvalidOperationException($"fsfreeze could not freeze {Path}");
    }

    public void Thaw()
    {
        using var freezer = _freezer;
        _freezer = null;
        freezer?.StandardInput.Close();
        freezer?.WaitForExit();
    }

    /// <summary>Call it when no process has a file open.</summary>
    public void Remount()
    {
        Run("umount", Path);
        // A mount namespace that another test has made meanwhile keeps the failed file system alive on its image. A
        // mount of that image would get it again, or be damaged by its last writes.
        Run("cp", "--sparse=always", Image, $"{Image}.new");
        File.Move($"{Image}.new", Image, overwrite: true);
        Mount();
    }

    public void Dispose()
    {
        Thaw();
        Run("umount", "-l", Path);
        _folder.Dispose();
    }

    private void Mount() => Run("mount", "-o", "loop,errors=remount-ro", Image, Path);

    /// <summary>A fault must never hit the machine's own file system.</summary>
    private void EnsureMounted() => Run("mountpoint", "-q", Path);
}
