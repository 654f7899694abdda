using System.Buffers.Binary;

namespace KvNode.Storage.Sqlite;

/// <summary>
/// Reads a write-ahead log one frame at a time. The log is a header followed by frames, each with a page and a
/// cumulative checksum. See SQLite's "Database File Format", section 4.
/// </summary>
internal sealed class WriteAheadLog
{
    public const int HeaderSize = 32;

    private const int FrameHeaderSize = 24;
    private const int ChecksummedOfFrameHeader = 8;
    private const int ChecksumSize = 8;
    private const int MinPageSize = 512;
    private const int MaxPageSize = 65536;

    /// <summary>A log sets the lowest bit if its checksums use big-endian words.</summary>
    private const uint Magic = 0x377F_0682;

    private readonly Stream _log;
    private readonly byte[] _header = new byte[HeaderSize];
    private readonly bool _isBigEndian;
    private readonly byte[] _frame = [];

    /// <summary>The number of the frame in memory.</summary>
    private int _number = -1;

    /// <param name="log">Positioned at its start, and at least as long as a header.</param>
    public WriteAheadLog(Stream log)
    {
        _log = log;
        log.ReadExactly(_header);
        var magic = Word(_header, 0);
        _isBigEndian = (magic & 1) == 1;
        var pageSize = Word(_header, 8);
        HeaderChecksum = LogChecksum.Read(_header.AsSpan(HeaderSize - ChecksumSize));
        HasHeader = (magic & ~1u) == Magic && pageSize is >= MinPageSize and <= MaxPageSize
            && HeaderChecksum == new LogChecksum(0, 0).Add(_header.AsSpan(0, HeaderSize - ChecksumSize), _isBigEndian);
        if (!HasHeader)
            return;
        _frame = new byte[FrameHeaderSize + pageSize];
        Frames = (int)((log.Length - HeaderSize) / _frame.Length);
    }

    public bool HasHeader { get; }

    public LogChecksum HeaderChecksum { get; }

    /// <summary>The number of complete frames, valid or not.</summary>
    public int Frames { get; }

    public long OffsetOf(int frame) => HeaderSize + (long)frame * _frame.Length;

    /// <summary>The checksum in the frame's header.</summary>
    public LogChecksum StoredChecksum(int frame) =>
        LogChecksum.Read(Frame(frame)[(FrameHeaderSize - ChecksumSize)..]);

    /// <summary>Computes the frame's checksum, continuing from that of the previous frame.</summary>
    public LogChecksum ChecksumOf(int frame, LogChecksum before) => before
        .Add(Frame(frame)[..ChecksummedOfFrameHeader], _isBigEndian)
        .Add(Frame(frame)[FrameHeaderSize..], _isBigEndian);

    /// <summary>Whether the frame is intact and belongs to this log, not to an earlier one in the same file.</summary>
    public bool IsNext(int frame, LogChecksum before) =>
        Frame(frame)[8..16].SequenceEqual(_header.AsSpan(16, 8)) && StoredChecksum(frame) == ChecksumOf(frame, before);

    /// <summary>Whether the frame ends a transaction.</summary>
    public bool IsCommit(int frame) => Word(Frame(frame), sizeof(uint)) != 0;

    private ReadOnlySpan<byte> Frame(int frame)
    {
        if (frame != _number)
        {
            _log.Position = OffsetOf(frame);
            _log.ReadExactly(_frame);
            _number = frame;
        }

        return _frame;
    }

    private static uint Word(ReadOnlySpan<byte> bytes, int offset) =>
        BinaryPrimitives.ReadUInt32BigEndian(bytes[offset..]);
}
