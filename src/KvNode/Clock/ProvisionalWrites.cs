namespace KvNode.Clock;

/// <summary>
/// The keys that this node wrote before it heard from a peer. Their entries are later restamped with the real time of
/// the write. Safe to use from all threads.
/// </summary>
/// <param name="maxKeys">See <see cref="NodeLimits.ProvisionalKeys"/>.</param>
internal sealed class ProvisionalWrites(HybridClock clock, int maxKeys)
{
    private readonly Lock _lock = new();
    private readonly HashSet<Key> _keys = [];
    private int _open;

    /// <summary>False while a provisional write may still be stored.</summary>
    public bool AreOver
    {
        get
        {
            lock (_lock)
                return clock.Comparison.IsMade && _open == 0;
        }
    }

    /// <summary>Valid once <see cref="AreOver"/> is true. Null = not all keys are known.</summary>
    public IReadOnlyCollection<Key>? Keys => clock.Provisional.HasFormer || _keys.Count == maxKeys ? null : _keys;

    /// <summary>Call this before stamping a write. True = it is a provisional write, and <see cref="End"/> must
    /// follow.</summary>
    public bool TryBegin(Key key)
    {
        if (clock.Comparison.IsMade)
            return false;
        lock (_lock)
        {
            // Check again under the lock: no key may be added once AreOver is true.
            if (clock.Comparison.IsMade)
                return false;
            _open++;
            if (_keys.Count < maxKeys)
                _keys.Add(key);
            return true;
        }
    }

    /// <summary>Ends a provisional write that was stored or abandoned.</summary>
    public void End()
    {
        lock (_lock)
            _open--;
    }
}
