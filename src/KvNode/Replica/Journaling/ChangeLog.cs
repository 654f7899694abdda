namespace KvNode.Replica.Journaling;

/// <summary>The latest commits and expiries of this node, without values. The oldest go when it is full.</summary>
/// <param name="id">Differs from that of every other log, and from 0.</param>
/// <param name="capacity">In bytes.</param>
internal sealed class ChangeLog(ulong id, int capacity, NodeLimits? limits = null)
{
    /// <summary>The bytes that a change takes besides its key.</summary>
    public const int Overhead = 128;

    /// <inheritdoc cref="NodeLimits.ChangeScan"/>
    public const int PageScan = NodeLimits.DefaultChangeScan;

    /// <summary>In bytes. A stream may read a thousand such values at once.</summary>
    private const int SmallValue = 4096;

    private const int WireOverhead = 12;

    private readonly NodeLimits _limits = limits ?? NodeLimits.Default;
    private readonly List<Change> _changes = [];

    /// <summary>The slots at the list's start that are no longer in use.</summary>
    private int _dropped;

    public ulong Id => id;

    /// <summary>The number of changes so far.</summary>
    public long End { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>Never 0.</summary>
    public static ulong IdOf(ulong hash) => (hash << 2) | 2;

    /// <param name="stayAbsent">Those of the entries for which <see cref="Change.StaysAbsent"/> holds.</param>
    /// <param name="areExpiries">Whether <see cref="Change.IsExpiry"/> holds for all of them.</param>
    public void Append(IReadOnlyList<Entry> committed, IReadOnlySet<Entry>? stayAbsent = null, bool areExpiries = false)
    {
        // None changes what a client reads: a purge removes a tombstone, or a row that its node does not own.
        foreach (var entry in committed.Where(static one => !one.IsPromise && !one.IsPurge && !one.Key.IsHidden))
        {
            _changes.Add(Change.Of(entry) with
            {
                StaysAbsent = stayAbsent?.Contains(entry) == true,
                IsExpiry = areExpiries,
                IsSmall = entry.Value.Length <= SmallValue,
            });
            Bytes += entry.Key.Utf8.Length + Overhead;
            End++;
        }

        while (Bytes > capacity)
        {
            Bytes -= _changes[_dropped].Key.Utf8.Length + Overhead;
            _changes[_dropped++] = default;
        }

        if (_dropped <= _changes.Count / 4)
            return;
        _changes.RemoveRange(0, _dropped);
        _dropped = 0;
    }

    /// <summary>
    /// Whether a reader that has found nothing up to this cursor can go on waiting. It must not fall far behind even if
    /// it wants none of the changes: its next poll would take several pages, or meet a gap.
    /// </summary>
    /// <param name="seen">The position up to which the changes are known not to pass the filter.</param>
    public bool IsQuiet(ChangeFilter filter, ChangeCursor after, long seen)
    {
        var first = End - _changes.Count;
        var mayLag = Math.Min(_limits.ChangeScan / 2, capacity / Overhead / 8);
        if (after.Position < first + _dropped || End - after.Position > mayLag)
            return false;
        for (var position = seen; position < End; position++)
        {
            if (filter.Passes(_changes[(int)(position - first)].Key))
                return false;
        }

        return true;
    }

    public Changes Read(ChangeFilter filter, ChangeCursor after)
    {
        var first = End - _changes.Count;
        if (after.Log != id || after.Position < first + _dropped || after.Position > End)
            return new Changes([], new ChangeCursor(id, End)) { IsGap = true };

        var page = new List<Change>();
        var position = after.Position;
        var end = Math.Min(End, after.Position + _limits.ChangeScan);
        var (mostBytes, mostChanges) = (_limits.ChangePageBytes, _limits.ChangePage);
        for (var bytes = 0; position < end && bytes < mostBytes && page.Count < mostChanges; position++)
        {
            var change = _changes[(int)(position - first)];
            if (!filter.Passes(change.Key))
                continue;
            page.Add(change);
            bytes += change.Key.Utf8.Length + WireOverhead;
        }

        return new Changes(page, new ChangeCursor(id, position)) { HasMore = position < End };
    }
}
