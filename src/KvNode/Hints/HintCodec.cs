using System.Buffers.Binary;
using System.Runtime.Serialization;
using KvMessages.Wire;

namespace KvNode.Hints;

/// <summary>
/// A hint as a record of a log: 4 bytes of body length, 4 bytes of checksum (CRC-32C of the body), then the body: 8
/// bytes of creation time, 2 bytes of <see cref="Hint.From"/>, 2 bytes of key length, the key, and the entry's stored
/// form. Numbers are big-endian.
/// </summary>
internal static class HintCodec
{
    /// <summary>Length and checksum.</summary>
    public const int HeaderSize = 2 * sizeof(uint);

    private const int FixedSize = sizeof(long) + (2 * sizeof(ushort));
    private const int ChecksumAt = sizeof(uint);

    /// <summary>The size of the whole record, in bytes.</summary>
    public static int SizeOf(Entry entry) =>
        HeaderSize + FixedSize + entry.Key.Utf8.Length + EntryCodec.SizeOf(entry);

    /// <param name="destination">At least as long as the record.</param>
    /// <returns>The record's size.</returns>
    public static int Write(Hint hint, Span<byte> destination)
    {
        var key = hint.Entry.Key.Utf8.Span;
        var record = destination[..SizeOf(hint.Entry)];
        var body = record[HeaderSize..];
        BinaryPrimitives.WriteInt64BigEndian(body, hint.CreatedAt);
        BinaryPrimitives.WriteUInt16BigEndian(body[sizeof(long)..], (ushort)hint.From);
        BinaryPrimitives.WriteUInt16BigEndian(body[(sizeof(long) + sizeof(ushort))..], (ushort)key.Length);
        key.CopyTo(body[FixedSize..]);
        EntryCodec.Write(hint.Entry, body[(FixedSize + key.Length)..]);
        BinaryPrimitives.WriteInt32BigEndian(record, body.Length);
        BinaryPrimitives.WriteUInt32BigEndian(record[ChecksumAt..], ChecksumOf(body));
        return record.Length;
    }

    /// <summary>The length of a record according to its header; 0 when that length is impossible.</summary>
    /// <param name="header"><see cref="HeaderSize"/> bytes or more.</param>
    /// <param name="max">The greatest possible length.</param>
    public static long LengthIn(ReadOnlySpan<byte> header, long max)
    {
        var body = BinaryPrimitives.ReadUInt32BigEndian(header);
        return body > FixedSize && body <= max - HeaderSize ? HeaderSize + body : 0;
    }

    /// <summary>
    /// Null when the record is damaged. The entry's value is a slice of it, not a copy: the bytes must not change.
    /// </summary>
    /// <param name="record">Exactly one record.</param>
    public static Hint? Read(ReadOnlyMemory<byte> record)
    {
        var body = record[HeaderSize..];
        if (BinaryPrimitives.ReadUInt32BigEndian(record.Span[ChecksumAt..]) != ChecksumOf(body.Span))
            return null;
        var keyLength = BinaryPrimitives.ReadUInt16BigEndian(body.Span[(sizeof(long) + sizeof(ushort))..]);
        if (FixedSize + keyLength > body.Length || !Key.HasValidLength(body.Span.Slice(FixedSize, keyLength)))
            return null;
        try
        {
            var key = Key.FromUtf8(body.Span.Slice(FixedSize, keyLength));
            return new Hint(
                EntryCodec.Read(key, body[(FixedSize + keyLength)..]),
                BinaryPrimitives.ReadInt64BigEndian(body.Span),
                BinaryPrimitives.ReadUInt16BigEndian(body.Span[sizeof(long)..]));
        }
        catch (SerializationException)
        {
            // The checksum matches by chance, or another release wrote the record. Either way it is unusable.
            return null;
        }
    }

    private static uint ChecksumOf(ReadOnlySpan<byte> body) => RowChecksum.Of(body[..FixedSize], body[FixedSize..]);
}
