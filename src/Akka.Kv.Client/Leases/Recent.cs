namespace Akka.Kv.Client.Leases;

/// <summary>Remembers a value for one to two spans after its last use. Its caller locks it.</summary>
internal sealed class Recent<TKey, TValue>(TimeSpan span) where TKey : notnull
{
    private Dictionary<TKey, TValue> _newer = [];
    private Dictionary<TKey, TValue> _older = [];
    private TimeSpan _turnedAt;

    /// <summary>The remembered value, or else the given one, which is remembered from now on.</summary>
    public TValue Use(TKey key, TValue fallback, TimeSpan now)
    {
        if (now - _turnedAt >= span)
        {
            _older = now - _turnedAt < 2 * span ? _newer : [];
            _newer = new Dictionary<TKey, TValue>();
            _turnedAt = now;
        }

        if (!_newer.TryGetValue(key, out var value))
            _newer[key] = value = _older.Remove(key, out var older) ? older : fallback;
        return value;
    }

    public void Forget(TKey key)
    {
        _newer.Remove(key);
        _older.Remove(key);
    }
}
