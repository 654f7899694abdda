using System.Collections.Concurrent;

namespace KvNode.Storage.Buffered;

/// <summary>Caches table rows. A row is pinned while a request needs it, and then kept while there is room.</summary>
/// <remarks>
/// A row read before a newer entry of its key was flushed must not be served once that entry has left the buffers. To
/// ensure this, a reader calls <see cref="Reserve"/> before reading, and a flush calls <see cref="Overtake"/> after
/// committing its entries to the table and before they leave the buffers. Both begin under the same lock. If Reserve
/// runs first, Overtake finds the slot and stores the newer entry, which <see cref="Fill"/> never replaces with an
/// older row. If Overtake begins first, the read follows the commit and returns that entry or a newer one.
/// </remarks>
/// <param name="limit">The size limit of unpinned rows, in bytes.</param>
internal sealed class RowCache(long limit)
{
    private readonly ConcurrentDictionary<Key, CachedRow> _rows = new();
    private readonly Lock _gate = new();

    /// <summary>The eviction queue: released rows, oldest first.</summary>
    private readonly Queue<CachedRow> _idle = [];

    private long _bytes;

    /// <summary>The number of rows, pinned or not.</summary>
    public int Count => _rows.Count;

    /// <returns>False when the row has to be read.</returns>
    public bool TryFind(Key key, out Entry? entry)
    {
        entry = null;
        if (!_rows.TryGetValue(key, out var row) || row.Known is not { } known)
            return false;
        row.WasUsed = true;
        entry = known.Entry;
        return true;
    }

    /// <summary>Pins the key's row until <see cref="Release"/> is called.</summary>
    public CachedRow Reserve(Key key)
    {
        lock (_gate)
        {
            var row = _rows.GetOrAdd(key, static key => new CachedRow(key));
            row.Users++;
            return row;
        }
    }

    /// <summary>Stores the result of a table lookup; null means that there is no row.</summary>
    public void Fill(CachedRow row, Entry? entry)
    {
        lock (_gate)
        {
            // Flushes keep a known row current, and this lookup may have begun before a purge.
            if (row.Known is null)
                row.Learn(entry);
        }
    }

    /// <summary>Unpins the row after its request has been served or has failed.</summary>
    public void Release(CachedRow row)
    {
        lock (_gate)
        {
            if (--row.Users > 0)
                return;
            if (row.Known is null)
            {
                _rows.TryRemove(row.Key, out _);
                return;
            }

            if (row.Size == 0)
            {
                row.WasUsed = false;
                _idle.Enqueue(row);
            }

            Charge(row);
            DropOldest();
        }
    }

    /// <summary>Updates cached rows with flushed entries, before those leave the buffers.</summary>
    /// <remarks>
    /// The replicas take the lock on a loop, so the scan holds it only for one row at a time. It meets every row that
    /// is cached from its start to its end. A row that was dropped meanwhile has no size, and nobody reads it again.
    /// </remarks>
    public void Overtake(EntryBuffer flushed)
    {
        using var rows = BeginScan();
        while (rows.MoveNext())
        {
            var (key, row) = rows.Current;
            if (flushed.Find(key) is not { } entry)
                continue;
            lock (_gate)
            {
                if (flushed.WasPurged(key))
                    row.Replace(entry);
                else
                    row.Learn(entry);
                if (row.Size > 0)
                    Charge(row);
            }
        }

        lock (_gate)
            DropOldest();
    }

    private IEnumerator<KeyValuePair<Key, CachedRow>> BeginScan()
    {
        lock (_gate)
            return _rows.GetEnumerator();
    }

    private void Charge(CachedRow row)
    {
        _bytes += row.Bytes - row.Size;
        row.Size = row.Bytes;
    }

    /// <summary>Evicts rows down to the limit. A row used since it was queued gets a second chance.</summary>
    private void DropOldest()
    {
        while (_bytes > limit && _idle.TryDequeue(out var row))
        {
            if (row.WasUsed && row.Users == 0)
            {
                row.WasUsed = false;
                _idle.Enqueue(row);
                continue;
            }

            _bytes -= row.Size;
            row.Size = 0;
            // A pinned row stays, and Release queues it again.
            if (row.Users == 0)
                _rows.TryRemove(row.Key, out _);
        }
    }
}
