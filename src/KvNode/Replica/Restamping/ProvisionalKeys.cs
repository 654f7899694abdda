using KvMessages;
using KvNode.Clock;
using KvNode.Storage;

namespace KvNode.Replica.Restamping;

/// <summary>The keys whose entries may need restamping, from a remembered list or from a table scan.</summary>
internal sealed class ProvisionalKeys : IDisposable
{
    private readonly IEnumerator<Key> _keys;

    public ProvisionalKeys(IEnumerable<Key> known) => _keys = known.GetEnumerator();

    public ProvisionalKeys(IEntryTable table, ProvisionalTime time)
        : this(TableScan.Of(table).Where(entry => time.TimeOf(entry.Version) is not null).Select(entry => entry.Key))
    {
    }

    /// <summary>Returns the next keys; fewer than requested only at the end.</summary>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public IReadOnlyList<Key> Next(int count)
    {
        var keys = new List<Key>(count);
        while (keys.Count < count && _keys.MoveNext())
            keys.Add(_keys.Current);
        return keys;
    }

    public void Dispose() => _keys.Dispose();
}
