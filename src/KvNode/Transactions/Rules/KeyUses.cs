namespace KvNode.Transactions.Rules;

/// <summary>Counts, for each key, the members that read it and those that write it.</summary>
internal sealed class KeyUses
{
    private readonly Dictionary<Key, (int Readers, int Writers)> _uses = [];

    public int Count => _uses.Count;

    public bool Contains(Key key) => _uses.ContainsKey(key);

    /// <summary>Whether the member shares a key with a counted one, and either of them writes it.</summary>
    public bool HasRivalOf(Member member) => _uses.Count > 0 && member.Operations.Any(
        operation => _uses.TryGetValue(operation.Key, out var use) && (operation.Writes || use.Writers > 0));

    public void Add(Member member) => Change(member, 1);

    public void Remove(Member member) => Change(member, -1);

    private void Change(Member member, int by)
    {
        foreach (var operation in member.Operations)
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
