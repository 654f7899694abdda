using System.Collections.Immutable;

namespace KvNode.Storage.Scrub;

/// <summary>The damage that the <see cref="Scrubber"/> and reads have found in a node's table. Thread-safe.</summary>
internal sealed class KnownDamage
{
    /// <summary>The most keys to remember from reads.</summary>
    private const int MaxMet = 10_000;

    private readonly Lock _lock = new();

    /// <summary>
    /// The keys outside the ranges at which reads have met damage, each with the number of scrubs begun by then. Only a
    /// later scrub can clear a key, since the running one may have passed it already.
    /// </summary>
    private readonly Dictionary<Key, int> _met = [];

    private ImmutableList<DamagedRange> _ranges = [];
    private long _rows;
    private int _scrubs;
    private volatile bool _isIndexDamaged;

    public IReadOnlyList<DamagedRange> Ranges => Volatile.Read(ref _ranges);

    /// <summary>Damaged rows that the scrub found, plus those that reads have met elsewhere.</summary>
    public long Rows
    {
        get
        {
            lock (_lock)
                return _rows + _met.Count;
        }
    }

    /// <summary>The number of key ranges that had lost rows before the node started.</summary>
    public int Lost { get; set; }

    /// <summary>Gets the key of each row that is found damaged, on any thread.</summary>
    public Action<Key>? OnDamagedRow { get; set; }

    /// <summary>Is called, on any thread, when a read meets the first damage outside the ranges.</summary>
    public Action? OnNewDamage { get; set; }

    /// <summary>A single figure for reports. A range or the index counts even if its rows cannot be counted.</summary>
    public long Count => Math.Max(Lost, Math.Max(Rows, Ranges.Count)) + (_isIndexDamaged ? 1 : 0);

    /// <summary>Replaces the scrub's findings.</summary>
    public void Set(IEnumerable<DamagedRange> ranges, long rows)
    {
        lock (_lock)
        {
            Volatile.Write(ref _ranges, [.. ranges]);
            _rows = rows;
            Forget(_met.Keys.Where(key => Around(key) is not null));
        }
    }

    /// <summary>Records that a read found this key's row damaged.</summary>
    public void MeetRow(Key key)
    {
        OnDamagedRow?.Invoke(key);
        MeetNear(key);
    }

    /// <summary>Records that a read met damage at or just after this key.</summary>
    public void MeetNear(Key key)
    {
        lock (_lock)
        {
            if (Around(key) is not null)
                return;
            var isFirst = _met.Count == 0;
            if (_met.Count < MaxMet || _met.ContainsKey(key))
                _met[key] = _scrubs;
            if (!isFirst)
                return;
        }

        OnNewDamage?.Invoke();
    }

    /// <summary>Records damage to the index. Only a restart ends that, since no scrub reads the index.</summary>
    public void MeetInIndex() => _isIndexDamaged = true;

    public void BeginScrub()
    {
        lock (_lock)
            _scrubs++;
    }

    /// <summary>The keys outside the ranges at which no read has met damage since the present scrub began.</summary>
    public IReadOnlyList<Key> MetBeforeScrub()
    {
        lock (_lock)
            return [.. _met.Where(met => met.Value < _scrubs).Select(met => met.Key).Order()];
    }

    /// <summary>Forgets the keys that the scrub has cleared, which are those of <see cref="MetBeforeScrub"/>.</summary>
    public void EndScrub()
    {
        lock (_lock)
            Forget(MetBeforeScrub());
    }

    /// <summary>Forgets all that reads have met. Damage that is still there will be met again.</summary>
    public void ForgetMet()
    {
        lock (_lock)
            _met.Clear();
    }

    /// <summary>Returns a damaged range that covers the key, or null.</summary>
    public DamagedRange? Around(Key key) => Volatile.Read(ref _ranges).Find(range => range.Covers(key));

    /// <summary>Returns a damaged range that overlaps the given range, or null.</summary>
    public DamagedRange? Within(Key from, Key? to) => Volatile.Read(ref _ranges).Find(range => range.Meets(from, to));

    private void Forget(IEnumerable<Key> keys)
    {
        foreach (var key in keys.ToList())
            _met.Remove(key);
    }
}
