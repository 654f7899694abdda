using System.IO.Hashing;
using System.Runtime.Serialization;
using KvMessages.Wire;
using static System.Buffers.Binary.BinaryPrimitives;

namespace KvNode.Storage.Segments;

/// <summary>
/// One event as it lies in a file: a header, the <c>EntryGroup</c> of kv.proto, and zeros up to the end of a block. So
/// no commit writes to a block of an earlier one, which a loss of power might otherwise tear.
/// </summary>
/// <remarks>
/// The header is little-endian: the checksum (8 bytes), the extent's salt (8), the event's number (8), the last event
/// that was durable before it (8), and the group's length (4). The checksum is the XXH3 of the rest of the header and
/// the group. Its seed is the record's offset, so a copy of a record inside a value is not valid.
/// </remarks>
internal static class RecordFormat
{
    public const int Block = 4096;

    private const int SaltAt = 8;
    private const int EventAt = 16;
    private const int SyncedAt = 24;
    private const int LengthAt = 32;
    private const int GroupAt = 36;

    /// <summary>The bytes of the blocks that a group of this length takes.</summary>
    public static int SizeOf(int groupLength) => checked(GroupAt + groupLength + Block - 1) / Block * Block;

    /// <param name="record">Of exactly <see cref="SizeOf"/> bytes.</param>
    public static void Write(Span<byte> record, RecordHeader header, EntryGroup group)
    {
        var end = GroupAt + header.GroupLength;
        WriteUInt64LittleEndian(record[SaltAt..], header.Salt);
        WriteInt64LittleEndian(record[EventAt..], header.Event);
        WriteInt64LittleEndian(record[SyncedAt..], header.Synced);
        WriteInt32LittleEndian(record[LengthAt..], header.GroupLength);
        GroupFormat.Write(group, record[GroupAt..end]);
        record[end..].Clear();
        WriteUInt64LittleEndian(record, XxHash3.HashToUInt64(record[SaltAt..end], seed: header.Offset));
    }

    /// <returns>Null unless a whole record with this salt begins at the offset.</returns>
    public static StoredRecord? Read(ISegmentFile file, long offset, ulong salt)
    {
        Span<byte> head = stackalloc byte[GroupAt];
        if (!file.TryRead(head, offset) || ReadUInt64LittleEndian(head[SaltAt..]) != salt)
            return null;
        var length = ReadInt32LittleEndian(head[LengthAt..]);
        if (length < 0 || length > Math.Min(file.Length - offset, Array.MaxLength - 2 * Block))
            return null;
        var group = new byte[length];
        if (!file.TryRead(group, offset + GroupAt))
            return null;
        var checksum = new XxHash3(seed: offset);
        checksum.Append(head[SaltAt..]);
        checksum.Append(group);
        var (number, synced) = (ReadInt64LittleEndian(head[EventAt..]), ReadInt64LittleEndian(head[SyncedAt..]));
        return checksum.GetCurrentHashAsUInt64() == ReadUInt64LittleEndian(head)
            ? new StoredRecord(new RecordHeader(offset, salt, number, synced, length), group)
            : null;
    }
}

/// <param name="Offset">In its file, in bytes.</param>
/// <param name="Synced">The last event that was durable when this one was written.</param>
internal readonly record struct RecordHeader(long Offset, ulong Salt, long Event, long Synced, int GroupLength)
{
    /// <summary>Where the next record begins.</summary>
    public long End => Offset + RecordFormat.SizeOf(GroupLength);
}

internal sealed record StoredRecord(RecordHeader Header, byte[] Group)
{
    /// <param name="place">The journal's folder, for the message.</param>
    /// <exception cref="EntryTableException">The bytes are no group of entries.</exception>
    public EntryGroup Parse(string place)
    {
        try
        {
            return GroupFormat.Read(Group);
        }
        catch (SerializationException e)
        {
            throw new EntryTableException(
                $"{place}: event {Header.Event} cannot be read ({e.Message}): a newer release may have written it", e);
        }
    }
}
