using System.Buffers;

namespace KvNode.Hints;

/// <summary>One file of a log: a sequence of records. The segment ends at the first torn or damaged record.</summary>
internal sealed class HintSegment(IHintFolder folder, string name, int number) : IDisposable
{
    /// <summary>Bytes read at a time, since most hints are small.</summary>
    private const int BlockSize = 64 * 1024;

    private IHintFile? _file;

    /// <summary>The block that was read last.</summary>
    private Memory<byte> _block;

    private long _blockAt;

    public int Number => number;

    /// <summary>Bytes of whole records.</summary>
    public long Length { get; private set; }

    /// <summary>Hints that are not delivered.</summary>
    public int Count { get; private set; }

    /// <summary>Youngest hint's time; <see cref="long.MinValue"/> without one.</summary>
    public long NewestAt { get; private set; } = long.MinValue;

    /// <summary>Oldest hint's time; <see cref="long.MaxValue"/> without one.</summary>
    public long OldestAt { get; private set; } = long.MaxValue;

    private IHintFile File => _file ??= folder.Open(name);

    /// <summary>Recovers the hints that an earlier process left.</summary>
    /// <param name="delivered">The offset up to which all hints are delivered.</param>
    /// <param name="found">Called for each undelivered hint.</param>
    /// <returns>The number of trailing bytes that are not whole records.</returns>
    public long Scan(long delivered, Action<Hint> found)
    {
        Length = delivered;
        for (var total = File.Length; ;)
        {
            if (TryRead(Length, total) is not { } hint)
                return Math.Max(0, total - Length);
            Length += HintCodec.SizeOf(hint.Entry);
            Add(hint);
            found(hint);
        }
    }

    /// <summary>Appends all the hints; if the write fails, none of them counts.</summary>
    public void Append(ReadOnlySpan<Hint> hints)
    {
        var size = 0;
        foreach (var hint in hints)
            size += HintCodec.SizeOf(hint.Entry);
        var records = ArrayPool<byte>.Shared.Rent(size);
        try
        {
            var end = 0;
            foreach (var hint in hints)
                end += HintCodec.Write(hint, records.AsSpan(end));
            File.Write(Length, records.AsSpan(0, size));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(records);
        }

        Length += size;
        foreach (var hint in hints)
            Add(hint);
    }

    /// <summary>Null when the record at that position is damaged: the segment ends there from now on.</summary>
    public Hint? Read(long position)
    {
        var hint = TryRead(position, Length);
        if (hint is null)
        {
            Length = position;
            _block = default;
        }

        return hint;
    }

    public void Delivered(int count) => Count -= count;

    public void Sync() => File.Sync();

    public void Delete()
    {
        Dispose();
        folder.Delete(name);
    }

    /// <summary>Closes the file; it is opened again when it is needed.</summary>
    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
        _block = default;
    }

    private void Add(Hint hint)
    {
        Count++;
        NewestAt = Math.Max(NewestAt, hint.CreatedAt);
        OldestAt = Math.Min(OldestAt, hint.CreatedAt);
    }

    private Hint? TryRead(long position, long end)
    {
        if (end - position < HintCodec.HeaderSize)
            return null;
        if (Bytes(position, HintCodec.HeaderSize) is not { Length: > 0 } header)
            return null;
        var length = HintCodec.LengthIn(header.Span, Math.Min(Array.MaxLength, end - position));
        if (length == 0 || Bytes(position, (int)length) is not { Length: > 0 } record)
            return null;
        // Copy the record, or the entry would keep the whole block in memory.
        return HintCodec.Read(record.ToArray());
    }

    /// <summary>Empty when the file is too short.</summary>
    private Memory<byte> Bytes(long position, int length)
    {
        if (position < _blockAt || position + length > _blockAt + _block.Length)
        {
            var block = GC.AllocateUninitializedArray<byte>(Math.Max(length, BlockSize));
            _block = block.AsMemory(0, File.Read(position, block));
            _blockAt = position;
        }

        var start = (int)(position - _blockAt);
        return length <= _block.Length - start ? _block.Slice(start, length) : default;
    }
}
