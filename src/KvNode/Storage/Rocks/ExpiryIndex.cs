using System.Buffers.Binary;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Indexes values by expiry time. Each write of an expiring value adds a row whose key is the expiry (8 bytes,
/// big-endian, milliseconds since the Unix epoch) followed by the entry's key. The row of an overwritten entry does no
/// harm, and is removed only when it expires.
/// </summary>
internal static class ExpiryIndex
{
    private static readonly byte[] Nothing = [];

    public static void Add(RocksBatch batch, Entry entry)
    {
        if (entry.ExpiresAt is { } expiresAt)
            batch.Put(RocksFamily.Expiry, RowOf(entry.Key, expiresAt), Nothing);
    }

    /// <summary>Builds an index key. A null key gives the lowest index key for that time.</summary>
    public static byte[] RowOf(Key? key, long expiresAt)
    {
        var row = new byte[sizeof(long) + (key?.Utf8.Length ?? 0)];
        BinaryPrimitives.WriteInt64BigEndian(row, expiresAt);
        key?.Utf8.Span.CopyTo(row.AsSpan(sizeof(long)));
        return row;
    }

    public static (Key Key, long ExpiresAt) Read(ReadOnlySpan<byte> row) =>
        (Key.FromUtf8(row[sizeof(long)..]), BinaryPrimitives.ReadInt64BigEndian(row));
}
