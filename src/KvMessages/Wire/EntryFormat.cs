using Google.Protobuf;

namespace KvMessages.Wire;

/// <summary>
/// Writes and reads the entries in a message's field 1 by hand. A write copies each value once and a read returns a
/// slice; generated code makes one more copy in each direction.
/// </summary>
/// <remarks>
/// Measured in turn, as CPU time and allocations for all messages and journal events of one PUT on three nodes.
/// A value of 4 KiB takes 8.7 us and 40 KB this way, 12.3 us and 69 KB with generated code. One of 1 MiB takes 3.1 ms
/// and 9 MB, against 6.6 ms and 17 MB. With 9 bytes the times are equal. Hand-written code for all other fields and
/// for parcels would save only about 2 us of a PUT and 1 us of a GET.
/// </remarks>
internal static class EntryFormat
{
    public const byte EntryTag = (1 << 3) | 2;

    private const byte KeyTag = (Proto.Entry.KeyFieldNumber << 3) | 2;
    private const byte StoredTag = (Proto.Entry.StoredFieldNumber << 3) | 2;
    private const byte ChecksumTag = (Proto.Entry.ChecksumFieldNumber << 3) | 5;

    /// <summary>Writes a whole message: first its entries, then its other fields.</summary>
    public static byte[] Write(ReadOnlySpan<Entry> entries, IMessage otherFields)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(SizeOf(entries, otherFields));
        Write(entries, otherFields, bytes);
        return bytes;
    }

    public static int SizeOf(ReadOnlySpan<Entry> entries, IMessage otherFields)
    {
        var size = otherFields.CalculateSize();
        foreach (var entry in entries)
            size = checked(size + SizeOfField(SizeOf(entry)));
        return size;
    }

    /// <param name="message">Of exactly the message's size.</param>
    public static void Write(ReadOnlySpan<Entry> entries, IMessage otherFields, Span<byte> message)
    {
        var rest = message;
        foreach (var entry in entries)
        {
            var fields = Reserve(ref rest, EntryTag, SizeOf(entry));
            entry.Key.Utf8.Span.CopyTo(Reserve(ref fields, KeyTag, entry.Key.Utf8.Length));
            EntryCodec.Write(entry, Reserve(ref fields, StoredTag, EntryCodec.SizeOf(entry)));
        }

        otherFields.WriteTo(rest);
    }

    /// <exception cref="SerializationException">The bytes are no entry, or not the one that was written.</exception>
    public static Entry Read(ReadOnlyMemory<byte> message, bool isJournaled = false)
    {
        var reader = new ProtoReader(message);
        var key = ReadOnlyMemory<byte>.Empty;
        var stored = ReadOnlyMemory<byte>.Empty;
        uint? checksum = null;
        while (reader.Next(out var tag))
        {
            switch (tag)
            {
                case KeyTag:
                    key = reader.Bytes();
                    break;
                case StoredTag:
                    stored = reader.Bytes();
                    break;
                case ChecksumTag:
                    checksum = reader.Fixed32();
                    break;
                default:
                    reader.Skip(tag);
                    break;
            }
        }

        if (checksum is not null && checksum != RowChecksum.Of(key.Span, stored.Span))
            throw new SerializationException("an entry is damaged: its checksum is wrong");
        return isJournaled
            ? EntryCodec.ReadJournaled(Valid.Key(key.Span), stored)
            : EntryCodec.Read(Valid.Key(key.Span), stored);
    }

    /// <summary>The size of a length-delimited field (number 1 to 15), with its tag and length.</summary>
    public static int SizeOfField(int length) => 1 + CodedOutputStream.ComputeLengthSize(length) + length;

    private static int SizeOf(Entry entry) =>
        SizeOfField(entry.Key.Utf8.Length) + SizeOfField(EntryCodec.SizeOf(entry));

    /// <summary>Writes a field's tag and length, moves past the field, and returns the place for its content.</summary>
    private static Span<byte> Reserve(scoped ref Span<byte> rest, byte tag, int length)
    {
        rest[0] = tag;
        var position = 1;
        var varint = length;
        for (; varint >= 0x80; varint >>= 7)
            rest[position++] = (byte)(varint | 0x80);
        rest[position++] = (byte)varint;
        var content = rest.Slice(position, length);
        rest = rest[(position + length)..];
        return content;
    }
}
