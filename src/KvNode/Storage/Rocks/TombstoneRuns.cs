namespace KvNode.Storage.Rocks;

/// <summary>
/// The runs of tombstones that scans have read, so that later scans pass each with one seek. Otherwise every look at
/// the head of a queue would read all its deletions until they are collected. Thread-safe.
/// </summary>
/// <remarks>
/// A run is forgotten before a write into it becomes visible, so all runs describe the table as it is now. A scan sees
/// the table as it was, so it takes and adds runs only where nothing has been written since it began.
/// </remarks>
internal sealed class TombstoneRuns
{
    /// <summary>In rows. A shorter run is not worth its place.</summary>
    public const int Shortest = 256;

    /// <summary>In rows. After a write into a run, the next scan reads at most this many again.</summary>
    public const int Longest = 4096;

    /// <summary>With the longest keys, the runs then take about 2 MiB.</summary>
    public const int Capacity = 1024;

    private readonly Lock _lock = new();

    /// <summary>In key order, and without overlaps.</summary>
    private readonly List<TombstoneRun> _runs = [];

    private readonly List<Scan> _scans = [];

    /// <summary>The entries that may become visible at any moment.</summary>
    private IReadOnlyList<Entry> _writing = [];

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
                ForgetAround(entries[i]);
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

    private void ForgetAround(Entry written)
    {
        var index = FirstEndingAbove(written.Key);
        if (index > 0 && _runs[index - 1].Last.Key.Equals(written.Key))
            _runs.RemoveAt(index - 1);
        // What a purge leaves of a run is still one.
        else if (!written.IsPurge && index < _runs.Count && _runs[index].After.CompareTo(written.Key) < 0)
            _runs.RemoveAt(index);
    }

    private void Insert(TombstoneRun run)
    {
        var index = FirstEndingAbove(run.After);
        while (index < _runs.Count && _runs[index].After.CompareTo(run.Last.Key) < 0)
            _runs.RemoveAt(index);
        if (index > 0 && _runs[index - 1] is var before && before.Last.Key.Equals(run.After)
            && before.Rows + run.Rows <= Longest)
        {
            _runs[index - 1] = before.Then(run);
            return;
        }

        _runs.Insert(index, run);
        // The runs that are still in use come back with their next scan.
        if (_runs.Count > Capacity)
            _runs.Clear();
    }

    private int FirstEndingAbove(Key key)
    {
        var (low, high) = (0, _runs.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _runs[middle].Last.Key.CompareTo(key) > 0 ? (low, middle) : (middle + 1, high);
        }

        return low;
    }

    /// <summary>One scan's access to the runs.</summary>
    internal sealed class Scan(TombstoneRuns known, Key from, Key? to) : IDisposable
    {
        /// <summary>The lowest key in the range that was written since the scan began, or else its end.</summary>
        private Key? _unchangedBelow = to;

        /// <summary>The first run that ends above the key; null if there is none that the scan may use.</summary>
        public TombstoneRun? RunAhead(Key key)
        {
            lock (known._lock)
            {
                var run = known._runs.ElementAtOrDefault(known.FirstEndingAbove(key));
                return run is not null && IsUnchangedUpTo(run.Last.Key) ? run : null;
            }
        }

        /// <summary>Offers a run that the scan has read.</summary>
        public void Add(TombstoneRun run)
        {
            lock (known._lock)
            {
                if (run.Rows >= Shortest && IsUnchangedUpTo(run.Last.Key))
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
