using KvMessages.Wire;

namespace KvNode.Storage.Buffered;

/// <summary>
/// Entries by key, each in one array. They outlive several collections, and as objects they would cost the garbage
/// collector twice the work. Safe to use from all threads.
/// </summary>
internal sealed class PackedEntries(int expected)
{
    private readonly HashSet<Row> _rows = new(expected);
    private readonly Lock _gate = new();

    public IEnumerable<Key> Keys => Snapshot().Select(row => Key.FromUtf8(row.Utf8));

    public Entry? Find(Key key)
    {
        lock (_gate)
            return _rows.TryGetValue(new Row(key, key.Utf8), out var row) ? row.Unpack(key) : null;
    }

    /// <summary>Replaces the key's entry by a copy of this one.</summary>
    public void Set(Entry entry)
    {
        var key = entry.Key;
        var bytes = GC.AllocateUninitializedArray<byte>(key.Utf8.Length + EntryCodec.SizeOf(entry));
        key.Utf8.CopyTo(bytes);
        EntryCodec.Write(entry.IsPurge ? Entry.Tombstone(key, entry.Version) : entry, bytes.AsSpan(key.Utf8.Length));
        var row = new Row(key, bytes, entry.IsPurge);
        lock (_gate)
        {
            _rows.Remove(row);
            _rows.Add(row);
        }
    }

    /// <summary>The present entries in key order. Each pass unpacks them one at a time.</summary>
    public IEnumerable<Entry> Sorted()
    {
        var rows = Snapshot();
        Array.Sort(rows, static (left, right) => left.Utf8.SequenceCompareTo(right.Utf8));
        return rows.Select(row => row.Unpack(Key.FromUtf8(row.Utf8)));
    }

    private Row[] Snapshot()
    {
        lock (_gate)
            return [.. _rows];
    }

    /// <summary>Rows of one key are equal.</summary>
    /// <param name="bytes">The key, then the stored form of its entry.</param>
    private readonly struct Row(Key of, ReadOnlyMemory<byte> bytes, bool isPurge = false) : IEquatable<Row>
    {
        private readonly int _hash = of.GetHashCode();
        private readonly ushort _keyLength = (ushort)of.Utf8.Length;

        public ReadOnlySpan<byte> Utf8 => bytes.Span[.._keyLength];

        public Entry Unpack(Key key)
        {
            var entry = EntryCodec.Read(key, bytes[_keyLength..]);
            return isPurge ? Entry.Purge(key, entry.Version) : entry;
        }

        public bool Equals(Row other) => Utf8.SequenceEqual(other.Utf8);

        public override bool Equals(object? obj) => obj is Row other && Equals(other);

        public override int GetHashCode() => _hash;
    }
}
