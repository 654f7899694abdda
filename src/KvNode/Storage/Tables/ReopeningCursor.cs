namespace KvNode.Storage.Tables;

/// <summary>Seeks in a user's storage class by beginning another scan, which may see later rows.</summary>
internal sealed class ReopeningCursor : ISeekingCursor
{
    private readonly IEntryReader _reader;
    private readonly Key? _end;

    /// <summary>Null after the end.</summary>
    private IEntryCursor? _rows;

    private ReopeningCursor(IEntryReader reader, IEntryCursor rows, Key? end)
    {
        _reader = reader;
        _rows = rows;
        _end = end;
    }

    /// <summary>As <see cref="IEntryReader.Scan"/>. A cursor that can seek is returned as it is.</summary>
    /// <param name="needsValues">False: as <see cref="IEntryReader.ScanHeaders"/>.</param>
    public static ISeekingCursor Scan(IEntryReader reader, Key from, Key? to, bool needsValues = true)
    {
        var rows = needsValues ? reader.Scan(from, to) : reader.ScanHeaders(from, to);
        return rows as ISeekingCursor ?? new ReopeningCursor(reader, rows, to);
    }

    public Entry? Next() => _rows?.Next();

    public void Seek(Key key)
    {
        Dispose();
        if (_end is null || key.CompareTo(_end) < 0)
            _rows = _reader.Scan(key, _end);
    }

    public void Dispose()
    {
        _rows?.Dispose();
        _rows = null;
    }
}
