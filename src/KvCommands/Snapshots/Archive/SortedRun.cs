namespace KvCommands.Snapshots.Archive;

/// <summary>Changes in key order, in a temporary file that only this user can read.</summary>
internal sealed class SortedRun : IDisposable
{
    private const int BufferSize = 1 << 16;
    private const int Deleted = -1;
    private const long Never = -1;

    private readonly FileStream _file;
    private long _count;

    private SortedRun(int level)
    {
        Level = level;
        var path = Path.GetTempFileName();
        _file = new(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, BufferSize);
        // Its data lasts while it is open, and so does not outlive a process that is killed.
        File.Delete(path);
    }

    /// <summary>How often its changes have been merged.</summary>
    public int Level { get; }

    /// <exception cref="IOException">The temporary folder is missing, read-only or full.</exception>
    public static SortedRun Of(IEnumerable<Change> sorted, int level)
    {
        SortedRun? run = null;
        try
        {
            run = new(level);
            run.Write(sorted);
            return run;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Unlike the stream, its handle does not try to write what is buffered.
            run?._file.SafeFileHandle.Dispose();
            throw new IOException(
                $"Cannot sort the changes in {Path.GetTempPath()}: {e.Message.TrimEnd('.')}. "
                + "Set TMPDIR to a folder with room for them.",
                e);
        }
    }

    /// <summary>One reading at a time.</summary>
    public IEnumerable<Change> Read()
    {
        _file.Position = 0;
        using var reader = new BinaryReader(_file, Encoding.UTF8, leaveOpen: true);
        for (var left = _count; left > 0; left--)
        {
            var (key, expiry, length) = (reader.ReadString(), reader.ReadInt64(), reader.ReadInt32());
            yield return new(
                key, length == Deleted ? null : reader.ReadBytes(length),
                expiry == Never ? null : new DateTimeOffset(expiry, TimeSpan.Zero));
        }
    }

    public void Dispose() => _file.Dispose();

    private void Write(IEnumerable<Change> sorted)
    {
        using var writer = new BinaryWriter(_file, Encoding.UTF8, leaveOpen: true);
        foreach (var (key, value, expiresAt) in sorted)
        {
            writer.Write(key);
            writer.Write(expiresAt?.UtcTicks ?? Never);
            writer.Write(value?.Length ?? Deleted);
            writer.Write(value ?? []);
            _count++;
        }
    }
}
