namespace KvNode.Transactions.Forwarding;

/// <summary>
/// A value for each of the keys that were set last. It keeps at least <see cref="Generation"/> keys, and at most twice
/// as many, so a busy key survives any flood of others. Not thread-safe.
/// </summary>
internal sealed class RecentKeys<T>
    where T : struct
{
    public const int Generation = 2048;

    private Dictionary<Key, T> _current = [];
    private Dictionary<Key, T> _previous = [];

    public T? Find(Key key) =>
        _current.TryGetValue(key, out var value) || _previous.TryGetValue(key, out value) ? value : null;

    public void Set(Key key, T value)
    {
        _current[key] = value;
        if (_current.Count < Generation)
            return;
        (_current, _previous) = (_previous, _current);
        _current.Clear();
    }
}
