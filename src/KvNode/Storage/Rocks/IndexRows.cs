using System.Buffers.Binary;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// One kind of row in the index's column family. A row's key is the kind, a number (8 bytes, big-endian) and, for a
/// digest, the entry's key. The kinds share a family because each family costs a flush one more file and sync.
/// </summary>
internal sealed class IndexRows(RocksDatabase database, char kind)
{
    public const int PrefixSize = 1 + sizeof(ulong);

    /// <returns>False to end the scan.</returns>
    public delegate bool Visitor(ulong number, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value);

    public byte[] KeyOf(ulong number, Key? key = null)
    {
        var row = new byte[PrefixSize + (key?.Utf8.Length ?? 0)];
        KeyOf(number, key, row);
        return row;
    }

    /// <summary>Builds the row's key in a buffer.</summary>
    public ReadOnlySpan<byte> KeyOf(ulong number, Key? key, Span<byte> buffer)
    {
        buffer[0] = (byte)kind;
        BinaryPrimitives.WriteUInt64BigEndian(buffer[1..], number);
        key?.Utf8.Span.CopyTo(buffer[PrefixSize..]);
        return buffer[..(PrefixSize + (key?.Utf8.Length ?? 0))];
    }

    /// <summary>Visits the rows whose numbers are in a range, both ends included.</summary>
    /// <exception cref="EntryTableException">They cannot be read.</exception>
    public void Scan(ulong first, ulong last, Visitor visit) => database.ReadIndex(handles =>
    {
        // Without a bound, the iterator would step over all deleted rows that follow the range.
        var options = new ReadOptions().SetIterateUpperBound(
            last == ulong.MaxValue ? [(byte)(kind + 1)] : KeyOf(last + 1));
        using var rows = handles.Db.NewIterator(handles[RocksFamily.Index], options);
        for (rows.Seek(KeyOf(first)); rows.Valid(); rows.Next())
        {
            var key = rows.GetKeySpan();
            if (!visit(BinaryPrimitives.ReadUInt64BigEndian(key[1..]), key[PrefixSize..], rows.GetValueSpan()))
                break;
        }

        Native.Instance.rocksdb_iter_get_error(rows.Handle);
        GC.KeepAlive(options);
    });
}
