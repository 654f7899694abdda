using CliWrap;

namespace KvCluster.Tests.Faults;

/// <summary>
/// A disk of a few megabytes (in memory), which tests can fill, replace or make read-only. Needs the right to mount.
/// </summary>
internal sealed class SmallDisk : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly int _megabytes;
    private int _emptyFiles;

    private string Filler => System.IO.Path.Combine(Path, "filler");

    public SmallDisk(int megabytes)
    {
        _megabytes = megabytes;
        Mount();
    }

    public string Path => _folder.Path;

    /// <summary>Takes all the space that is left. Its node may log failed commits and flushes.</summary>
    public void Fill()
    {
        NodeErrors.Expect(2302, 2403);
        using var file = new FileStream(Filler, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0);
        try
        {
            while (true)
                file.Write(new byte[4096]);
        }
        catch (IOException)
        {
            // Full.
        }
    }

    /// <summary>Gives back what <see cref="Fill"/> took.</summary>
    public void Free() => File.Delete(Filler);

    /// <summary>Takes all inodes, and no space. Its node may log failed commits and flushes.</summary>
    public void UseUpInodes()
    {
        NodeErrors.Expect(2302, 2403);
        Run("mount", "-o", "remount,nr_inodes=200", Path);
        try
        {
            while (true)
                File.Create($"{Filler}{_emptyFiles++}").Dispose();
        }
        catch (IOException)
        {
            // None is left.
        }
    }

    public void AddInodes() => Run("mount", "-o", "remount,nr_inodes=10000", Path);

    public void MakeReadOnly() => Run("mount", "-o", "remount,ro", Path);

    /// <summary>Takes the disk away from under its open files, and mounts an empty one.</summary>
    public void Replace()
    {
        Run("umount", "-l", Path);
        Mount();
    }

    public void Dispose()
    {
        Run("umount", "-l", Path);
        _folder.Dispose();
    }

    /// <summary>Runs a program that must succeed.</summary>
    public static void Run(string program, params string[] arguments) =>
        Cli.Wrap(program).WithArguments(arguments).Succeed();

    private void Mount() => Run("mount", "-t", "tmpfs", "-o", $"size={_megabytes}m", "tmpfs", Path);
}
