using KvMessages;
using KvNode.Clock;
using KvNode.Storage;

namespace KvNode.Replica.Restamping;

/// <summary>The keys whose entries may need restamping, from a remembered list or from a table scan.</summary>
internal sealed class ProvisionalKeys : IDisposable
{
    private static readonly Key First = Key.FromUtf8([0]);

    private readonly IEntryReader? _reader;
    private readonly IEnumerator<Key> _keys;

    public ProvisionalKeys(IEnumerable<Key> known) => _keys = known.GetEnumerator();

    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public ProvisionalKeys(IEntryTable table, ProvisionalTime time)
    {
        _reader = table.OpenScanner();
        _keys = Find(_reader, time).GetEnumerator();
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

    public void Dispose()
    {
        _keys.Dispose();
        _reader?.Dispose();
    }

    private static IEnumerable<Key> Find(IEntryReader reader, ProvisionalTime time)
    {
        using var rows = reader.Scan(First, null);
        while (TryNext(rows, out var entry))
        {
            if (entry is not null && time.TimeOf(entry.Version) is not null)
                yield return entry.Key;
        }
    }

    /// <param name="entry">Null if the row is damaged; the scrubber reports that.</param>
    private static bool TryNext(IEntryCursor rows, out Entry? entry)
    {
        entry = null;
        try
        {
            entry = rows.Next();
            return entry is not null;
        }
        catch (EntryDamagedException)
        {
            return true;
        }
        catch (TableDamagedException)
        {
            // A scan cannot continue past this damage.
            return false;
        }
    }
}
