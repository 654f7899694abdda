using KvNode.Storage;

namespace KvSimulation.Storage;

/// <summary>Rows that do not change any more.</summary>
internal sealed class RowCursor(IEnumerable<Entry> rows) : IEntryCursor
{
    private readonly IEnumerator<Entry> _rows = rows.GetEnumerator();

    public Entry? Next() => _rows.MoveNext() ? _rows.Current : null;

    public void Dispose() => _rows.Dispose();
}
