namespace KvNode.Transactions.Rules;

/// <summary>Counts, for each key, the transactions that read it and those that write it.</summary>
internal sealed class KeyUses
{
    private readonly Dictionary<Key, (int Readers, int Writers)> _uses = [];

    public int Count => _uses.Count;

    public bool Contains(Key key) => _uses.ContainsKey(key);

    /// <summary>Whether the transaction shares a key with a counted one, and either of them writes it.</summary>
    public bool HasRivalOf(QueuedTransaction transaction) => _uses.Count > 0 && transaction.Operations.Any(
        operation => _uses.TryGetValue(operation.Key, out var use) && (operation.Writes || use.Writers > 0));

    public void Add(QueuedTransaction transaction) => Change(transaction, 1);

    public void Remove(QueuedTransaction transaction) => Change(transaction, -1);

    private void Change(QueuedTransaction transaction, int by)
    {
        foreach (var operation in transaction.Operations)
        {
            var (readers, writers) = _uses.GetValueOrDefault(operation.Key);
            var use = operation.Writes ? (readers, writers + by) : (readers + by, writers);
            if (use == (0, 0))
                _uses.Remove(operation.Key);
            else
                _uses[operation.Key] = use;
        }
    }
}
