namespace KvHttp.Load;

/// <summary>Counts each key's unanswered conditional writes and increments. Thread-safe.</summary>
internal sealed class BusyKeys
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Key, int> _requests = [];

    /// <returns>Whether another request is ahead. In either case the caller must <see cref="Leave"/>.</returns>
    public bool Enter(Key key)
    {
        lock (_lock)
            return (_requests[key] = _requests.GetValueOrDefault(key) + 1) > 1;
    }

    public void Leave(Key key)
    {
        lock (_lock)
        {
            if (--_requests[key] == 0)
                _requests.Remove(key);
        }
    }
}
