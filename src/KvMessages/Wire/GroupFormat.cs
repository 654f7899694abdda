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

    public static byte[] Write(EntryGroup group)
    {
        // The 0 reserves the checksum's place.
        var bytes = EntryFormat.Write([.. group.Entries], new Proto.EntryGroup { Checksum = 0 });
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(^sizeof(uint)), ChecksumOf(bytes));
        return bytes;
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

    private static uint ChecksumOf(byte[] group) => ~RowChecksum.Add(uint.MaxValue, group.AsSpan(..^ChecksumFieldSize));
}
