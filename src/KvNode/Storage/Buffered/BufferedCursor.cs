using KvNode.Storage.Tables;

namespace KvNode.Storage.Buffered;

/// <summary>Merges table rows with buffered entries. If both have a key, the newer entry wins.</summary>
/// <param name="buffered">Sorted by key.</param>
/// <param name="rows">Disposed with this cursor.</param>
/// <param name="wasPurged">See <see cref="EntryBuffer.WasPurged"/>.</param>
internal sealed class BufferedCursor(Entry[] buffered, ISeekingCursor rows, Func<Key, bool> wasPurged) : ISeekingCursor
{
    private int _next;
    private Entry? _row;
    private bool _hasRow;

    public Entry? Next()
    {
        var entry = NextOrPurge();
        while (entry is { IsPurge: true })
            entry = NextOrPurge();
        return entry;
    }

    public void Seek(Key key)
    {
        var index = buffered.AsSpan().BinarySearch(new SoughtKey(key));
        _next = index < 0 ? ~index : index;
        if (_hasRow && (_row is null || _row.Key.CompareTo(key) >= 0))
            return;
        _hasRow = false;
        rows.Seek(key);
    }

    public void Dispose() => rows.Dispose();

    private Entry? NextOrPurge()
    {
        // If this throws, the next call continues after the damaged row.
        var row = PeekRow();
        var entry = _next < buffered.Length ? buffered[_next] : null;
        var order = (entry, row) switch
        {
            (null, _) => 1,
            (_, null) => -1,
            _ => entry.Key.CompareTo(row.Key),
        };
        if (order <= 0)
            _next++;
        if (order >= 0)
            _hasRow = false;
        return order switch
        {
            < 0 => entry,
            > 0 => row,
            _ => wasPurged(entry!.Key) ? entry : Entry.Merge(entry, row),
        };
    }

    private Entry? PeekRow()
    {
        while (!_hasRow)
        {
            try
            {
                _row = rows.Next();
                _hasRow = true;
            }
            catch (EntryDamagedException e) when (e.Key is { } key && IsBuffered(key))
            {
                // The buffered entry hides the damaged row, and the next flush overwrites it.
            }
        }

        return _row;
    }

    private bool IsBuffered(Key key) => buffered.AsSpan().BinarySearch(new SoughtKey(key)) >= 0;

    private readonly struct SoughtKey(Key key) : IComparable<Entry>
    {
        public int CompareTo(Entry? other) => key.CompareTo(other!.Key);
    }
}
