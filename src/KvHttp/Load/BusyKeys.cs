namespace KvHttp.Load;

/// <summary>
/// Counts each key's admitted ballots, or its transactions. They run one after another, so a crowd on one key is no
/// more work at a time than its first requests. Only those are charged to the window of writes. Thread-safe.
/// </summary>
/// <param name="charged">How many requests of a key are charged before further ones are not.</param>
internal sealed class BusyKeys(int charged)
{
    private readonly Dictionary<Key, (int All, int Charged)> _counts = [];

    public bool IsBusy(Key key)
    {
        lock (_counts)
            return _counts.GetValueOrDefault(key).Charged >= charged;
    }

    /// <returns>Whether a rival is ahead. In either case the caller must <see cref="Leave"/>.</returns>
    public bool Enter(Key key, bool isCharged) => Add(key, 1, isCharged) > 1;

    public void Leave(Key key, bool isCharged) => Add(key, -1, isCharged);

    private int Add(Key key, int change, bool isCharged)
    {
        lock (_counts)
        {
            var before = _counts.GetValueOrDefault(key);
            if (before.All + change == 0)
                _counts.Remove(key);
            else
                _counts[key] = (before.All + change, before.Charged + (isCharged ? change : 0));
            return before.All + change;
        }
    }
}
