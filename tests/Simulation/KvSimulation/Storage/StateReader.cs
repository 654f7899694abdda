using KvNode.Storage;

namespace KvSimulation.Storage;

/// <summary>Reads a <see cref="SimulatedState"/>, each time as it is then.</summary>
/// <param name="read">Fails as the disk does.</param>
internal sealed class StateReader(BadRows badRows, Func<StateContent> read) : IEntryReader
{
    public void Find(IReadOnlyList<Key> keys, Entry?[] found)
    {
        var rows = read().Rows;
        for (var i = 0; i < keys.Count; i++)
        {
            badRows.Check(keys[i]);
            found[i] = rows.GetValueOrDefault(keys[i]);
        }
    }

    public IEntryCursor Scan(Key from, Key? to) => badRows.Check(new RowCursor(read().Rows.Values
        .SkipWhile(entry => entry.Key.CompareTo(from) < 0)
        .TakeWhile(entry => to is null || entry.Key.CompareTo(to) < 0)));

    public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit) =>
        [.. read().Expired(after, now).Take(limit)];

    public void Dispose()
    {
        // Nothing is held.
    }
}
