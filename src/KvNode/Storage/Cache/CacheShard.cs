using KvMessages.Wire;

namespace KvNode.Storage.Cache;

/// <summary>
/// A part of an <see cref="EntryCache"/> with its own lock. Entries are appended to a circular log, where they
/// overwrite the oldest ones; a set-associative index finds them. Both <see cref="CacheGrowth">grow in place</see>.
/// </summary>
/// <param name="size">Bytes for both: a quarter is the index.</param>
/// <param name="versions">Under the same lock, so that it never contradicts an entry; null = none.</param>
internal sealed class CacheShard(int size, VersionTable? versions)
{
    /// <summary>Slots in which a key may be. Together they fill one line of the CPU's cache.</summary>
    private const int Ways = 4;

    private const int SetSize = 64;

    /// <summary>The log and the index double once they are this full. Until then, they lose hardly any key.</summary>
    private const double MaxFill = 0.25;

    private readonly Lock _lock = new();

    /// <summary>Pinned: the other heap may grow by a share of its live bytes before it is collected.</summary>
    private readonly byte[] _log = GC.AllocateArray<byte>(Math.Max(1, size / 4 * 3), pinned: true);

    /// <summary>A set has at most one slot with a given tag, so no older entry of a key stays behind.</summary>
    private readonly Slot[] _slots = GC.AllocateArray<Slot>(Math.Max(1, size / 4 / SetSize) * Ways, pinned: true);

    /// <summary>The bytes of the log that are in use. Each lap skips the rest.</summary>
    private int _logSize = Math.Max(1, CacheGrowth.FirstSize(size / 4 * 3));

    /// <summary>The sets of the index that are in use.</summary>
    private int _sets = Math.Max(1, CacheGrowth.FirstSize(size / 4) / SetSize);

    private int _filledSlots;

    /// <summary>Bytes ever appended or skipped. The log holds the last of them.</summary>
    private long _end;

    private long _writes;

    /// <summary>True from <see cref="BeginWrite"/> to the next <see cref="Put"/>: the table may be changing.</summary>
    private bool _isWriting;

    /// <summary>The bytes that may have been touched: see <see cref="CacheGrowth"/>.</summary>
    public long BytesInUse => (long)_logSize + _sets * SetSize + (versions?.BytesInUse ?? 0);

    public Entry? Find(Key key, out long seen)
    {
        lock (_lock)
        {
            seen = _writes;
            var slot = SlotOf(key);
            if (slot.Tag != (uint)key.Hash || IsOverwritten(slot))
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
            if (seen == _writes && !_isWriting)
                Append(read);
        }
    }

    public void BeginWrite(Key key)
    {
        lock (_lock)
        {
            _isWriting = true;
            versions?.Forget(key);
            Remove(key);
        }
    }

    public void Put(Entry written)
    {
        lock (_lock)
        {
            _writes++;
            _isWriting = false;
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
        var tag = (uint)entry.Key.Hash;
        var length = key.Length + EntryCodec.SizeOf(entry);
        if (entry.IsPurge || length > Math.Min(EntryCache.Largest, _log.Length))
        {
            Remove(entry.Key);
            return;
        }

        ref var slot = ref SlotOf(entry.Key);
        if (slot.IsEmpty)
            _filledSlots++;
        GrowLogIfDue(length);
        // A row never wraps around.
        var offset = _end % _log.Length;
        var position = offset + length <= _logSize ? _end : _end - offset + _log.Length;
        slot = new Slot(position, tag, (ushort)key.Length, (ushort)length);
        _end = slot.Position + length;
        var row = RowAt(slot);
        key.CopyTo(row);
        EntryCodec.Write(entry, row[key.Length..]);
        GrowIndexIfDue();
    }

    private void Remove(Key key)
    {
        ref var slot = ref SlotOf(key);
        if (slot.Tag != (uint)key.Hash || slot.IsEmpty)
            return;
        slot = slot.Emptied();
        _filledSlots--;
    }

    /// <summary>Decides at the end of each lap. Overwrites of the same few keys are no reason to grow.</summary>
    private void GrowLogIfDue(int nextRow)
    {
        if (_logSize == _log.Length || _end % _log.Length + nextRow <= _logSize)
            return;
        var live = 0;
        foreach (var slot in _slots.AsSpan(0, _sets * Ways))
            live += IsOverwritten(slot) ? 0 : slot.Length;
        if (live >= MaxFill * _logSize)
            _logSize = Math.Min(2 * _logSize, _log.Length);
    }

    /// <summary>Splits each set in two. Both keep all tags in place, so no key's slot is hidden by another.</summary>
    private void GrowIndexIfDue()
    {
        var used = _sets * Ways;
        if (2 * used > _slots.Length || _filledSlots < MaxFill * used)
            return;
        Array.Copy(_slots, 0, _slots, used, used);
        _sets *= 2;
        for (var i = 0; i < used; i++)
        {
            var stays = SetOf(_slots[i].Tag) < used;
            _slots[stays ? used + i : i] = _slots[i].Emptied();
        }
    }

    private bool IsOverwritten(Slot slot) => slot.Position < _end - _log.Length;

    private int SetOf(uint tag) => (int)(tag % (uint)_sets) * Ways;

    /// <summary>The slot with the key's tag, else the one of its set that is empty or the oldest.</summary>
    private ref Slot SlotOf(Key key)
    {
        var tag = (uint)key.Hash;
        var set = _slots.AsSpan(SetOf(tag), Ways);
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
    private readonly record struct Slot(long Position, uint Tag, ushort KeyLength, ushort Length)
    {
        public bool IsEmpty => Length == 0;

        /// <summary>No key is empty, so the result matches none.</summary>
        public Slot Emptied() => default(Slot) with { Tag = Tag };
    }
}
