namespace KvHttp.Load;

/// <summary>Counts each key's unanswered writes of one kind. Thread-safe.</summary>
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

    /// <summary>Enters all keys that a transaction writes. The caller must <see cref="Leave"/> each of them.</summary>
    /// <returns>The most requests that are ahead on one of its keys, written or not.</returns>
    public int Enter(TransactionRequest transaction)
    {
        var most = 0;
        lock (_lock)
        {
            foreach (var operation in transaction.Operations)
            {
                var ahead = _requests.GetValueOrDefault(operation.Key);
                most = Math.Max(most, ahead);
                if (operation.Writes)
                    _requests[operation.Key] = ahead + 1;
            }
        }

        return most;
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
