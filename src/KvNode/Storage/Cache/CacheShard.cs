using KvMessages.Wire;

namespace KvNode.Storage.Cache;

/// <summary>
/// A part of an <see cref="EntryCache"/> with its own lock. Entries are appended to a circular log, where they
/// overwrite the oldest ones; a set-associative index finds them.
/// </summary>
/// <param name="size">Bytes for both: a quarter is the index.</param>
/// <param name="versions">Under the same lock, so that it never contradicts an entry; null = none.</param>
internal sealed class CacheShard(int size, VersionTable? versions)
{
    /// <summary>Slots in which a key may be. Together they fill one line of the processor's cache.</summary>
    private const int Ways = 4;

    private const int SetSize = 64;

    private readonly Lock _lock = new();

    /// <summary>Pinned: the other heap may grow by a share of its live bytes before it is collected.</summary>
    private readonly byte[] _log = GC.AllocateArray<byte>(Math.Max(1, size / 4 * 3), pinned: true);

    /// <summary>A set has at most one slot with a given tag, so no older entry of a key stays behind.</summary>
    private readonly Slot[] _slots = GC.AllocateArray<Slot>(Math.Max(1, size / 4 / SetSize) * Ways, pinned: true);

    /// <summary>Bytes ever appended. The log holds the last of them.</summary>
    private long _end;

    private long _writes;

    public Entry? Find(Key key, out long seen)
    {
        lock (_lock)
        {
            seen = _writes;
            var slot = SlotOf(key);
            if (slot.Tag != (uint)key.Hash || slot.Position < _end - _log.Length)
                return null;
            var row = RowAt(slot);
            return row[..slot.KeyLength].SequenceEqual(key.Utf8.Span)
                ? EntryCodec.Read(key, row[slot.KeyLength..].ToArray())
                : null;
        }
    }

    public Version VersionOf(Key key)
    {
        lock (_lock)
            return versions?.Find(key) ?? Version.None;
    }

    public void Keep(Entry read, long seen)
    {
        lock (_lock)
        {
            if (seen == _writes)
                Append(read);
            else
                // The table has a write before the cache does. Once a read has seen it, the former version is wrong.
                versions?.Forget(read.Key);
        }
    }

    public void Put(Entry written)
    {
        lock (_lock)
        {
            _writes++;
            Append(written);
        }
    }

    private void Append(Entry entry)
    {
        // An expired value and its tombstone share a version, so only values are known by theirs.
        if (entry.IsTombstone)
            versions?.Forget(entry.Key);
        else
            versions?.Set(entry.Key, entry.Version);

        var key = entry.Key.Utf8.Span;
        var (tag, length) = ((uint)entry.Key.Hash, key.Length + EntryCodec.SizeOf(entry));
        ref var slot = ref SlotOf(entry.Key);
        if (entry.IsPurge || length > Math.Min(EntryCache.Largest, _log.Length))
        {
            // The key's former entry must go. No key is empty, so this slot matches none.
            if (slot.Tag == tag)
                slot = default(Slot) with { Tag = tag };
            return;
        }

        // A row never wraps around.
        var room = _log.Length - _end % _log.Length;
        slot = new Slot(length <= room ? _end : _end + room, tag, (ushort)key.Length, (ushort)length);
        _end = slot.Position + length;
        var row = RowAt(slot);
        key.CopyTo(row);
        EntryCodec.Write(entry, row[key.Length..]);
    }

    /// <summary>The slot with the key's tag, else the one of its set that is empty or the oldest.</summary>
    private ref Slot SlotOf(Key key)
    {
        var tag = (uint)key.Hash;
        var set = _slots.AsSpan((int)(tag % (uint)(_slots.Length / Ways)) * Ways, Ways);
        ref var oldest = ref set[0];
        foreach (ref var slot in set)
        {
            if (slot.Tag == tag)
                return ref slot;
            if (slot.Position + slot.Length < oldest.Position + oldest.Length)
                oldest = ref slot;
        }

        return ref oldest;
    }

    private Span<byte> RowAt(Slot slot) => _log.AsSpan((int)(slot.Position % _log.Length), slot.Length);

    /// <summary>Where a row is: a key, followed by the stored form of its entry.</summary>
    /// <param name="Position">Counted as <see cref="_end"/> is.</param>
    /// <param name="Tag">The low half of the key's hash.</param>
    private readonly record struct Slot(long Position, uint Tag, ushort KeyLength, ushort Length);
}
