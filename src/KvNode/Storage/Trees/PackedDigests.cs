using System.Buffers;
using System.Buffers.Binary;
using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>
/// Digests that wait for a fold. They are sorted as bytes, in buffers that are reused, so that the garbage collector
/// sees only short-lived objects. Each is the key's length (2 bytes), the key and its <see cref="DigestRow"/>.
/// </summary>
internal sealed class PackedDigests
{
    private const int Overhead = sizeof(ushort) + DigestRow.Size;

    /// <summary>Holds the default flush of 200,000 entries with short keys, and fits a buffer of 8 MiB.</summary>
    private const int MaxBytes = 3 << 21;

    private readonly ArrayBufferWriter<byte> _bytes = new();
    private readonly List<(ulong Hash, int Offset)> _order = [];

    public bool IsFull => _bytes.WrittenCount >= MaxBytes;

    public int Count => _order.Count;

    public static void Pack(IReadOnlyList<Entry> entries, ArrayBufferWriter<byte> row)
    {
        for (var i = 0; i < entries.Count; i++)
            Pack(DigestRow.After(entries[i]), row);
    }

    public static void Pack(EntryStamp digest, ArrayBufferWriter<byte> row)
    {
        var key = digest.Key.Utf8.Span;
        var packed = row.GetSpan(Overhead + key.Length);
        BinaryPrimitives.WriteUInt16BigEndian(packed, (ushort)key.Length);
        key.CopyTo(packed[sizeof(ushort)..]);
        DigestRow.Write(digest, packed[(sizeof(ushort) + key.Length)..]);
        row.Advance(Overhead + key.Length);
    }

    public void Clear()
    {
        _bytes.ResetWrittenCount();
        _order.Clear();
    }

    public void Add(EntryStamp digest)
    {
        _order.Add((digest.Key.Hash, _bytes.WrittenCount));
        Pack(digest, _bytes);
    }

    public void Add(ReadOnlySpan<byte> row)
    {
        var offset = _bytes.WrittenCount;
        _bytes.Write(row);
        for (; offset < _bytes.WrittenCount; offset += Overhead + KeyAt(offset).Length)
            _order.Add((XxHash64.Hash(KeyAt(offset)), offset));
    }

    /// <summary>The last digest of each key, in hash order.</summary>
    public IEnumerable<EntryStamp> Sorted()
    {
        _order.Sort();
        for (var i = 0; i < _order.Count; i++)
        {
            if (IsLastOfKey(i))
                yield return DigestAt(_order[i].Offset);
        }
    }

    private bool IsLastOfKey(int index)
    {
        var (hash, offset) = _order[index];
        for (var later = index + 1; later < _order.Count && _order[later].Hash == hash; later++)
        {
            if (KeyAt(_order[later].Offset).SequenceEqual(KeyAt(offset)))
                return false;
        }

        return true;
    }

    private EntryStamp DigestAt(int offset)
    {
        var key = KeyAt(offset);
        return DigestRow.Read(Key.FromUtf8(key), _bytes.WrittenSpan[(offset + sizeof(ushort) + key.Length)..]);
    }

    private ReadOnlySpan<byte> KeyAt(int offset)
    {
        var packed = _bytes.WrittenSpan[offset..];
        return packed.Slice(sizeof(ushort), BinaryPrimitives.ReadUInt16BigEndian(packed));
    }
}
