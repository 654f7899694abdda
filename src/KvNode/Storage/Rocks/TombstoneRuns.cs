namespace KvNode.Storage.Rocks;

/// <summary>
/// The runs of tombstones that scans have read, so that later scans pass each with one seek. Otherwise every look at
/// the head of a queue would read all its deletions until they are collected. Thread-safe.
/// </summary>
/// <remarks>
/// A run is cut at a key before a value of that key becomes visible, so all runs describe the table as it is now. A
/// scan sees the table as it was, so it takes and adds runs only where nothing has been written since it began. Runs
/// that touch are joined, so neither their number nor the cost of a write depends on how many tombstones they hold.
/// </remarks>
internal sealed class TombstoneRuns
{
    /// <summary>In rows. A shorter run is not worth a place of its own.</summary>
    public const int Shortest = 256;

    /// <summary>With the longest keys, the runs then take about 2 MiB.</summary>
    public const int Capacity = 1024;

    private readonly Lock _lock = new();

    /// <summary>In key order, and without overlaps.</summary>
    private readonly List<Kept> _runs = [];

    private readonly List<Scan> _scans = [];

    /// <summary>The entries that may become visible at any moment.</summary>
    private IReadOnlyList<Entry> _writing = [];

    /// <summary>The <see cref="Kept.Worth"/> of the run that was dropped last.</summary>
    private long _floor;

    /// <summary>Call it before the scan's iterator is created.</summary>
    /// <param name="from">Included.</param>
    /// <param name="to">Excluded; null = to the end.</param>
    public Scan Begin(Key from, Key? to)
    {
        var scan = new Scan(this, from, to);
        lock (_lock)
        {
            scan.Notice(_writing);
            _scans.Add(scan);
        }

        return scan;
    }

    /// <summary>Every change of the table's entries goes through here, one at a time.</summary>
    /// <param name="write">Makes the entries visible. No scan waits for it.</param>
    public void Write(IReadOnlyList<Entry> entries, Action write)
    {
        lock (_lock)
        {
            _writing = entries;
            foreach (var scan in _scans)
                scan.Notice(entries);
            for (var i = 0; i < entries.Count && _runs.Count > 0; i++)
                Update(entries[i]);
        }

        try
        {
            write();
        }
        finally
        {
            lock (_lock)
                _writing = [];
        }
    }

    /// <summary>The result holds before and after the write, which may also fail.</summary>
    private void Update(Entry written)
    {
        var key = written.Key;
        var index = FirstReaching(key);
        if (index == _runs.Count || _runs[index].Run.After.CompareTo(key) >= 0)
            return;
        var kept = _runs[index];
        var run = kept.Run;
        if (run.End.Equals(key))
        {
            kept.Run = run.Before(key);
        }
        else if (written.IsTombstone)
        {
            kept.Run = written.IsPurge ? run : run.With(key.Partition);
        }
        else
        {
            var half = run with { Rows = run.Rows / 2 };
            kept.Run = half.Before(key);
            Keep(index + 1, half with { After = key });
        }
    }

    private void Insert(TombstoneRun run)
    {
        var index = FirstReaching(run.After);
        var isJoined = false;
        while (index < _runs.Count && run.Reaches(_runs[index].Run.After))
        {
            run = run.Join(_runs[index].Run);
            _runs.RemoveAt(index);
            isJoined = true;
        }

        if (isJoined || run.Rows >= Shortest)
            Keep(index, run);
    }

    private void Keep(int index, TombstoneRun run)
    {
        _runs.Insert(index, new Kept { Run = run, Worth = _floor + run.Rows });
        if (_runs.Count <= Capacity)
            return;
        var least = _runs.MinBy(static kept => kept.Worth)!;
        _floor = least.Worth;
        _runs.Remove(least);
    }

    private int FirstReaching(Key key)
    {
        var (low, high) = (0, _runs.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _runs[middle].Run.Reaches(key) ? (low, middle) : (middle + 1, high);
        }

        return low;
    }

    private Kept? FirstEndingAbove(Key key)
    {
        var index = FirstReaching(key);
        return _runs.ElementAtOrDefault(index < _runs.Count && _runs[index].Run.End.Equals(key) ? index + 1 : index);
    }

    private sealed class Kept
    {
        public required TombstoneRun Run { get; set; }

        /// <summary>
        /// The run's rows plus the floor at its last use (Young's GreedyDual). The run of least worth is dropped first,
        /// so a long run outlasts many short ones, but not for ever.
        /// </summary>
        public required long Worth { get; set; }
    }

    /// <summary>One scan's access to the runs.</summary>
    internal sealed class Scan(TombstoneRuns known, Key from, Key? to) : IDisposable
    {
        /// <summary>The lowest key in the range that was written since the scan began, or else its end.</summary>
        private Key? _unchangedBelow = to;

        /// <summary>The first run that ends above the key, as far as the scan may use it; null if there is none.
        /// </summary>
        public TombstoneRun? RunAhead(Key key)
        {
            lock (known._lock)
            {
                if (known.FirstEndingAbove(key) is not { Run: var run } kept
                    || !IsUnchangedUpTo(key) || !IsUnchangedUpTo(run.After))
                    return null;
                kept.Worth = known._floor + run.Rows;
                return _unchangedBelow is { } end && run.Reaches(end) ? run.Before(end) : run;
            }
        }

        /// <summary>Completes a run from <see cref="RunAhead"/> whose last row was unknown.</summary>
        /// <param name="last">That row, as the table had it at some time since the scan began.</param>
        /// <returns>Null if the scan may see another row.</returns>
        public TombstoneRun? EndAt(TombstoneRun cut, Entry last)
        {
            lock (known._lock)
            {
                if (!IsUnchangedUpTo(last.Key))
                    return null;
                var run = cut with { End = last.Key, Last = last };
                if (known.FirstEndingAbove(last.Key) is { } kept && ReferenceEquals(kept.Run, cut))
                    kept.Run = run;
                return run;
            }
        }

        /// <summary>Offers a run that the scan has read.</summary>
        public void Add(TombstoneRun run)
        {
            lock (known._lock)
            {
                if (IsUnchangedUpTo(run.End))
                    known.Insert(run);
            }
        }

        public void Dispose()
        {
            lock (known._lock)
                known._scans.Remove(this);
        }

        /// <summary>Called under the lock.</summary>
        internal void Notice(IReadOnlyList<Entry> entries)
        {
            for (var i = 0; i < entries.Count; i++)
            {
                if (entries[i].Key.CompareTo(from) >= 0 && IsUnchangedUpTo(entries[i].Key))
                    _unchangedBelow = entries[i].Key;
            }
        }

        private bool IsUnchangedUpTo(Key key) => _unchangedBelow is null || key.CompareTo(_unchangedBelow) < 0;
    }
}
