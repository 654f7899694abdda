using KvNode.Storage;
using KvNode.Storage.Tables;

namespace KvNode.Ranges;

/// <summary>
/// Reads a range page by page, from the rows of the state as they were when the scan began. A scan that
/// omits values may also show later writes.
/// </summary>
internal sealed class SnapshotScan : IDisposable
{
    private readonly ISeekingCursor _rows;

    /// <summary>A range of clients' keys ends where the hidden ones begin.</summary>
    private readonly bool _isOfClients;

    private readonly bool _hasValues;

    /// <summary>The key whose row is left out, if any.</summary>
    private Key? _after;

    private Entry? _next;
    private bool _hasNext;

    private SnapshotScan(ISeekingCursor rows, ScanPage first)
    {
        _rows = rows;
        _after = first.AfterStart ? first.Start : null;
        _isOfClients = !first.Start.IsHidden;
        _hasValues = NeedsValues(first);
    }

    /// <summary>True when the scan has reached the end of the range.</summary>
    public bool IsUsedUp { get; private set; }

    /// <param name="reader">Is used for nothing else until the scan is disposed.</param>
    /// <param name="first">The page that will be read first.</param>
    /// <exception cref="EntryTableException">The table fails.</exception>
    public static SnapshotScan Begin(IEntryReader reader, ScanPage first)
    {
        var end = first.End ?? (first.Start.IsHidden ? null : reader.EndOfClientKeys);
        return new(ReopeningCursor.Scan(reader, first.Start, end, NeedsValues(first)), first);
    }

    /// <summary>False if the page needs values, and the scan was begun without them.</summary>
    public bool CanRead(ScanPage page) => _hasValues || !NeedsValues(page);

    /// <param name="page">What is asked for; its start has to be where the page before ended.</param>
    /// <param name="maxRows">The page ends after examining this many entries, however few it returns.</param>
    /// <exception cref="EntryTableException">The table fails.</exception>
    public ScannedPage Read(ScanPage page, int maxRows)
    {
        var draft = new PageDraft(page, maxRows);
        while (draft.HasRoom)
        {
            if (Peek() is not { } row || (_isOfClients && row.Key.IsHidden))
            {
                IsUsedUp = true;
                return draft.Finish(isLast: true);
            }

            if (draft.TryCut(row) is { } behind)
            {
                _after = behind;
                _hasNext = false;
                _rows.Seek(behind);
                continue;
            }

            if (!draft.TryAdd(row))
                break;
            _hasNext = false;
            if (row.IsTombstone && draft.TakesTombstones
                && _rows.PassTombstones(draft.RowsLeft, draft.Partitions) is (var count, { } last))
                draft.Pass(count, last);
        }

        return draft.Finish(isLast: false);
    }

    public void Dispose() => _rows.Dispose();

    private static bool NeedsValues(ScanPage page) => !(page.KeysOnly || page.OmitsLargeValues) || page.WantsSizes;

    /// <summary>The next entry; null at the end.</summary>
    private Entry? Peek()
    {
        if (!_hasNext)
        {
            _next = _rows.Next();
            if (_next is not null && _next.Key.Equals(_after))
                _next = _rows.Next();
            _hasNext = true;
        }

        return _next;
    }
}
