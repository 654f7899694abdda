using System.Buffers.Binary;

namespace KvMessages.Wire;

/// <summary>
/// The message <c>EntryGroup</c> of kv.proto. Its checksum is the last field and covers all bytes before it, including
/// tags and lengths, because a damaged length could hide an entry.
/// </summary>
internal static class GroupFormat
{
    private const byte ChecksumTag = (Proto.EntryGroup.ChecksumFieldNumber << 3) | 5;
    private const int ChecksumFieldSize = 1 + sizeof(uint);

    /// <summary>The 0 reserves the checksum's place.</summary>
    private static readonly Proto.EntryGroup OtherFields = new() { Checksum = 0 };

    public static int SizeOf(EntryGroup group) => EntryFormat.SizeOf([.. group.Entries], OtherFields);

    public static byte[] Write(EntryGroup group)
    {
        var bytes = EntryFormat.Write([.. group.Entries], OtherFields);
        AddChecksum(bytes);
        return bytes;
    }

    /// <param name="bytes">Exactly <see cref="SizeOf"/> of them.</param>
    public static void Write(EntryGroup group, Span<byte> bytes)
    {
        EntryFormat.Write([.. group.Entries], OtherFields, bytes);
        AddChecksum(bytes);
    }

    /// <exception cref="SerializationException">The bytes are not the group that was written.</exception>
    public static EntryGroup Read(byte[] bytes)
    {
        if (bytes.Length < ChecksumFieldSize
            || bytes[^ChecksumFieldSize] != ChecksumTag
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(^sizeof(uint))) != ChecksumOf(bytes))
            throw new SerializationException("a group of entries is damaged: its checksum is wrong");
        return new EntryGroup(ProtoParser.EntriesOf<Proto.EntryGroup>(bytes.AsMemory(..^ChecksumFieldSize)));
    }

    private static void AddChecksum(Span<byte> group) =>
        BinaryPrimitives.WriteUInt32LittleEndian(group[^sizeof(uint)..], ChecksumOf(group));

    private static uint ChecksumOf(ReadOnlySpan<byte> group) =>
        ~RowChecksum.Add(uint.MaxValue, group[..^ChecksumFieldSize]);
}
