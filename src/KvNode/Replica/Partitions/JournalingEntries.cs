namespace KvNode.Replica.Partitions;

/// <summary>
/// The entries and promises that are being journaled. Those of one key are committed in order, but any may be refused
/// while earlier ones are still under way. These must go on holding back older entries, which would overwrite them.
/// </summary>
internal sealed class JournalingEntries
{
    /// <summary>The earlier ones are in order, and null until a key has two.</summary>
    private readonly Dictionary<Key, (Entry Newest, List<Entry>? Earlier)> _byKey = [];

    public Entry? NewestOf(Key key) => _byKey.TryGetValue(key, out var entries) ? entries.Newest : null;

    public void Add(Entry entry)
    {
        if (_byKey.TryGetValue(entry.Key, out var entries))
            (entries.Earlier ??= []).Add(entries.Newest);
        _byKey[entry.Key] = (entry, entries.Earlier);
    }

    /// <param name="isCommitted">If so, no earlier entry of the key is under way any more.</param>
    public void Remove(Entry entry, bool isCommitted)
    {
        if (!_byKey.TryGetValue(entry.Key, out var entries))
            return;
        if (!ReferenceEquals(entries.Newest, entry))
        {
            RemoveFrom(entries.Earlier, entry);
        }
        else if (!isCommitted && entries.Earlier is [.., var previous] earlier)
        {
            earlier.RemoveAt(earlier.Count - 1);
            _byKey[entry.Key] = (previous, earlier);
        }
        else
        {
            _byKey.Remove(entry.Key);
        }
    }

    private static void RemoveFrom(List<Entry>? earlier, Entry entry)
    {
        if (earlier?.FindIndex(one => ReferenceEquals(one, entry)) is >= 0 and var index)
            earlier.RemoveAt(index);
    }
}
