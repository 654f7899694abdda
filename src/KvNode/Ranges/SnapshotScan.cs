using KvMessages;
using KvMessages.Replica;
using KvNode.Storage;

namespace KvNode.Ranges;

/// <summary>
/// Reads a range page by page, from the rows of the state as they were when the scan began.
/// </summary>
internal sealed class SnapshotScan : IDisposable
{
    /// <summary>A page also ends once it has skipped this many times its size, omitted values included.</summary>
    private const int SkippedPages = 8;

    private readonly IEntryCursor _rows;

    /// <summary>The key whose row is left out, if any.</summary>
    private readonly Key? _after;

    private Entry? _next;
    private bool _hasNext;

    private SnapshotScan(IEntryCursor rows, Key? after) => (_rows, _after) = (rows, after);

    /// <summary>True when the scan has reached the end of the range.</summary>
    public bool IsUsedUp { get; private set; }

    /// <param name="reader">Is used for nothing else until the scan is disposed.</param>
    /// <param name="first">The page that will be read first.</param>
    /// <exception cref="EntryTableException">The table fails.</exception>
    public static SnapshotScan Begin(IEntryReader reader, ScanPage first) =>
        new(reader.Scan(first.Start, first.End), first.AfterStart ? first.Start : null);

    /// <param name="page">What is asked for; its start has to be where the page before ended.</param>
    /// <param name="maxRows">The page ends after examining this many entries, however few it returns.</param>
    /// <exception cref="EntryTableException">The table fails.</exception>
    public ScannedPage Read(ScanPage page, int maxRows)
    {
        var entries = new List<Entry>();
        var last = page.Start;
        var (size, skipped) = (0L, 0L);
        for (var rows = 0; rows < maxRows && skipped < (long)SkippedPages * page.MaxBytes; rows++)
        {
            if (Peek() is not { } row)
            {
                IsUsedUp = true;
                return new ScannedPage(entries, null);
            }

            var entry = page.KeysOnly ? row.WithoutValue() : row;
            var bytes = ScannedPage.SizeOf(entry);
            var isShown = page.LiveAt is not { } now || entry.IsLiveAt(now);
            if (isShown && entries.Count > 0 && size + bytes > page.MaxBytes)
                break;
            _hasNext = false;
            last = entry.Key;
            skipped += row.Value.Length - entry.Value.Length;
            if (!isShown)
            {
                skipped += bytes;
                continue;
            }

            entries.Add(entry);
            size += bytes;
            if (entries.Count == page.MaxEntries)
                break;
        }

        return new ScannedPage(entries, last);
    }

    public void Dispose() => _rows.Dispose();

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
