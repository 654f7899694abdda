using KvNode.Hints;

namespace KvSimulation.Storage;

/// <summary>A node's hints on a simulated disk: what was not synced is lost with the power.</summary>
internal sealed class SimulatedHints(SimulatedDisk disk) : IHintFolder
{
    /// <summary>One file for all, since a simulated disk has no folders: a sync of one is a sync of all.</summary>
    private readonly SimulatedFile<HintFiles> _files =
        disk.Open("hints", static () => new HintFiles(), static files => files.Copy());

    public IReadOnlyList<string> Names()
    {
        disk.PerformNow(DiskOperation.Read);
        return [.. _files.State.Names];
    }

    public IHintFile Open(string name)
    {
        if (!_files.State.Names.Contains(name))
            Write(files => files.Write(name, 0, []));
        return new OpenFile(this, name);
    }

    public void Delete(string name)
    {
        // There is room for that on a full disk.
        disk.PerformNow(DiskOperation.Read);
        _files.Write(files => files.Delete(name));
    }

    private void Write(Action<HintFiles> change)
    {
        disk.PerformNow(DiskOperation.Write);
        _files.Write(change);
    }

    private sealed class OpenFile(SimulatedHints folder, string name) : IHintFile
    {
        public long Length => folder._files.State.Read(name).Length;

        public int Read(long position, Span<byte> destination)
        {
            folder.Disk.PerformNow(DiskOperation.Read);
            var content = folder._files.State.Read(name);
            var rest = content[(int)Math.Min(position, content.Length)..];
            var read = rest[..Math.Min(rest.Length, destination.Length)];
            read.CopyTo(destination);
            return read.Length;
        }

        public void Write(long position, ReadOnlySpan<byte> bytes)
        {
            var copy = bytes.ToArray();
            folder.Write(files => files.Write(name, (int)position, copy));
        }

        public void Sync()
        {
            folder.Disk.PerformNow(DiskOperation.Sync);
            folder._files.Sync();
        }

        public void Dispose()
        {
            // Nothing is held.
        }
    }

    private SimulatedDisk Disk => disk;
}
