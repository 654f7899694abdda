namespace KvNode.Storage.Segments;

/// <summary>
/// The file that a journal appends to, and how far its events are written and durable. <see cref="Sync"/> and
/// <see cref="Synced"/> are thread-safe; the other members are for one thread at a time.
/// </summary>
/// <param name="isSynced">Whether each commit is synced before it is acknowledged.</param>
internal sealed class SegmentTail(bool isSynced) : IDisposable
{
    /// <summary>Of two syncs at once, the system may tell only one that the disk has failed.</summary>
    private readonly Lock _syncing = new();

    private ISegmentFile? _file;
    private long _written;
    private long _synced;

    /// <summary>With asynchronous durability, a failed sync may have lost acknowledged writes. That is final.</summary>
    private string? _loss;

    /// <summary>The number of the last event.</summary>
    public long Written => Volatile.Read(ref _written);

    /// <summary>The number of the last durable event.</summary>
    public long Synced => Volatile.Read(ref _synced);

    /// <summary>Where the next record begins, in bytes.</summary>
    public long End { get; private set; }

    /// <summary>Takes over a file, and closes the former one.</summary>
    /// <param name="written">The last event, which must be durable.</param>
    public void MoveTo(ISegmentFile file, long end, long written)
    {
        lock (_syncing)
        {
            _file?.Dispose();
            _file = file;
            End = end;
            Volatile.Write(ref _written, written);
            Volatile.Write(ref _synced, written);
        }
    }

    public void Append(ReadOnlySpan<byte> record)
    {
        _file!.Write(record, End);
        End += record.Length;
        Volatile.Write(ref _written, _written + 1);
    }

    /// <summary>Makes the written events durable.</summary>
    /// <exception cref="SyncFailedException">Acknowledged events may be lost.</exception>
    /// <exception cref="IOException">The last commit may not be durable; only a recovery makes it so.</exception>
    public void Sync()
    {
        lock (_syncing)
        {
            if (_loss is not null)
                throw new SyncFailedException(_loss);
            var written = Written;
            if (_file is null || written == _synced)
                return;
            try
            {
                _file.Sync();
            }
            catch (IOException e) when (!isSynced)
            {
                _loss = e.Message;
                throw new SyncFailedException(_loss);
            }

            Volatile.Write(ref _synced, written);
        }
    }

    public void Dispose()
    {
        lock (_syncing)
        {
            // Another thread may still ask for a sync, which must not pass for one of the unsynced events.
            if (!isSynced && _synced != _written)
                _loss ??= "the journal was closed before its last commits were synced";
            _file?.Dispose();
            _file = null;
        }
    }
}
