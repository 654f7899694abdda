using System.Buffers;
using System.Buffers.Binary;
using KvMessages.Peer;
using KvMessages.Wire;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// A <see cref="ValueFrame"/> on a connection: <see cref="Marker"/>, the parcel's length, the value's length, the
/// parcel, and the value. The numbers have 4 bytes each, and are little-endian.
/// </summary>
internal static class ValueFrameFormat
{
    /// <summary>
    /// Stands in place of a frame's length, like a <see cref="Tls.TlsNotice"/>. Akka.NET's transport would close the
    /// connection on it.
    /// </summary>
    public const int Marker = -200;

    private const int HeaderSize = 3 * sizeof(int);

    /// <summary>Writes all that precedes the value.</summary>
    /// <returns>The number of bytes written.</returns>
    public static int WriteStart(ValueFrame frame, IBufferWriter<byte> writer)
    {
        var header = writer.GetSpan(HeaderSize);
        BinaryPrimitives.WriteInt32LittleEndian(header, Marker);
        BinaryPrimitives.WriteInt32LittleEndian(header[sizeof(int)..], frame.Parcel.Bytes.Length);
        BinaryPrimitives.WriteInt32LittleEndian(header[(2 * sizeof(int))..], frame.Value.Length);
        writer.Advance(HeaderSize);
        writer.Write(frame.Parcel.Bytes.Span);
        return HeaderSize + frame.Parcel.Bytes.Length;
    }

    /// <summary>Takes what has arrived of a frame off <paramref name="rest"/>, which begins with the marker.</summary>
    /// <param name="limit">The most bytes that parcel and value may have together.</param>
    /// <returns>Null until the value begins. Nothing is allocated before that.</returns>
    /// <exception cref="InvalidDataException">A length is negative, or the frame exceeds the limit.</exception>
    public static ArrivingFrame? Read(ref ReadOnlySequence<byte> rest, int limit)
    {
        var reader = new SequenceReader<byte>(rest);
        reader.Advance(sizeof(int));
        if (!reader.TryReadLittleEndian(out int parcelSize) || !reader.TryReadLittleEndian(out int valueSize))
            return null;
        if (parcelSize < 0 || valueSize < 0 || (long)parcelSize + valueSize > limit)
            throw new InvalidDataException($"a frame of {parcelSize} + {valueSize} bytes exceeds the limit of {limit}");
        if (!reader.TryReadExact(parcelSize, out var parcel))
            return null;

        var value = GC.AllocateUninitializedArray<byte>(valueSize);
        var arrived = (int)Math.Min(reader.Remaining, valueSize);
        reader.UnreadSequence.Slice(0, arrived).CopyTo(value);
        rest = reader.UnreadSequence.Slice(arrived);
        return new ArrivingFrame(new ValueFrame(new Parcel(parcel.ToArray()), value), value.AsMemory(arrived));
    }
}

/// <param name="Frame">Nobody may see it before <paramref name="Missing"/> is filled.</param>
/// <param name="Missing">The end of its value, which has not arrived yet and holds arbitrary bytes.</param>
internal readonly record struct ArrivingFrame(ValueFrame Frame, Memory<byte> Missing);
