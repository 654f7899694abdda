using System.Buffers;
using System.Buffers.Binary;

namespace KvBench.Clients;

/// <summary>A frame of HTTP/2 (RFC 9113, section 4.1).</summary>
internal readonly ref struct Frame(FrameType type, int flags, int stream, ReadOnlySpan<byte> payload)
{
    /// <summary>The payload that every peer accepts, in bytes.</summary>
    public const int MaxPayload = 16_384;

    public const int Ack = 0x1;
    public const int EndStream = 0x1;
    public const int EndHeaders = 0x4;

    private const int HeaderLength = 9;

    public FrameType Type => type;

    public int Flags => flags;

    /// <summary>0 is the connection itself.</summary>
    public int Stream => stream;

    public ReadOnlySpan<byte> Payload { get; } = payload;

    public int Length => HeaderLength + Payload.Length;

    /// <returns>Whether the bytes begin with a whole frame.</returns>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out Frame frame)
    {
        frame = default;
        if (bytes.Length < HeaderLength)
            return false;
        var length = (int)(BinaryPrimitives.ReadUInt32BigEndian(bytes) >> 8);
        if (bytes.Length < HeaderLength + length)
            return false;
        frame = new Frame((FrameType)bytes[3], bytes[4], Read31Bits(bytes[5..]), bytes.Slice(HeaderLength, length));
        return true;
    }

    public static int Read31Bits(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadInt32BigEndian(bytes) & int.MaxValue;

    public bool Has(int flag) => (flags & flag) != 0;

    public void WriteTo(IBufferWriter<byte> output)
    {
        var bytes = output.GetSpan(Length);
        BinaryPrimitives.WriteInt32BigEndian(bytes, Payload.Length << 8 | (int)type);
        bytes[4] = (byte)flags;
        BinaryPrimitives.WriteInt32BigEndian(bytes[5..], stream);
        Payload.CopyTo(bytes[HeaderLength..]);
        output.Advance(Length);
    }
}

internal enum FrameType
{
    Data = 0,
    Headers = 1,
    ResetStream = 3,
    Settings = 4,
    Ping = 6,
    GoAway = 7,
    WindowUpdate = 8,
}
