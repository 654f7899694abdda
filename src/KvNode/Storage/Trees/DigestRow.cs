using System.Buffers.Binary;
using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>A digest's hash, and its stored form: 8 bytes of version and 4 of size, -1 for a tombstone.</summary>
internal static class DigestRow
{
    public const int Size = sizeof(ulong) + sizeof(int);

    /// <summary>The digest of a key without a row.</summary>
    public static EntryStamp Absent(Key key) => new(key, Version.None, IsTombstone: false, Size: 0);

    /// <summary>The digest that the key has once the entry is applied.</summary>
    public static EntryStamp After(Entry entry) => entry.IsPurge ? Absent(entry.Key) : EntryStamp.Of(entry);

    /// <summary>Nodes store and compare these hashes, so they must never change.</summary>
    public static ulong HashOf(EntryStamp digest)
    {
        Span<byte> bytes = stackalloc byte[2 * sizeof(ulong) + 1];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, digest.Key.Hash);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[sizeof(ulong)..], digest.Version.Value);
        bytes[^1] = digest.IsTombstone ? (byte)1 : (byte)0;
        return XxHash64.Hash(bytes);
    }

    public static void Write(EntryStamp digest, Span<byte> row)
    {
        BinaryPrimitives.WriteUInt64BigEndian(row, digest.Version.Value);
        BinaryPrimitives.WriteInt32BigEndian(row[sizeof(ulong)..], digest.IsTombstone ? -1 : digest.Size);
    }

    public static EntryStamp Read(Key key, ReadOnlySpan<byte> row)
    {
        var size = BinaryPrimitives.ReadInt32BigEndian(row[sizeof(ulong)..]);
        return new EntryStamp(key, new Version(BinaryPrimitives.ReadUInt64BigEndian(row)), size < 0, Math.Max(size, 0));
    }
}
