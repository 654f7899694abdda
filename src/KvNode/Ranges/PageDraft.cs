namespace KvNode.Ranges;

/// <summary>Makes one page of a node's rows: decides which are sent, and when the page is full.</summary>
/// <param name="maxRows">The page ends after examining this many rows, however few it returns.</param>
internal sealed class PageDraft(ScanPage page, int maxRows)
{
    /// <summary>A page also ends once it has skipped this many times its size, omitted values included.</summary>
    public const int SkippedPages = 8;

    /// <summary>From this size on, RocksDB keeps a value in a blob, which a scan can leave unread.</summary>
    public const int LargeValue = 16 << 10;

    /// <summary>A seek counts as so many rows, since it may be a query to a database.</summary>
    private const int RowsPerSeek = 32;

    private readonly List<Entry> _entries = [];
    private readonly List<int> _sizes = [];
    private readonly List<int> _runs = [];
    private readonly List<int> _cuts = [];
    private Key _last = page.Start;
    private long _bytes;
    private long _skipped;

    /// <summary>How many dead entries the page ends with.</summary>
    private int _dead;

    /// <summary>The folder of the last live entry, and how many live entries of it the page has.</summary>
    private (Key? Name, int Live) _folder;

    /// <summary>The partitions of the dead entries that are left out.</summary>
    public PartitionSet Partitions { get; } = new();

    public int RowsLeft { get; private set; } = maxRows;

    public bool HasRoom =>
        RowsLeft > 0 && _entries.Count < page.MaxEntries && _skipped < (long)SkippedPages * page.MaxBytes;

    /// <summary>True: any further tombstones can be given to <see cref="Pass"/>.</summary>
    public bool TakesTombstones => IsInRun && _bytes + Key.MaxBytes <= page.MaxBytes;

    /// <summary>
    /// Beside a node that sends the large values, reading more than two pages of them is mostly in vain: the listing's
    /// page ends first, and its next one reads them again.
    /// </summary>
    private int WeightOfOmitted => page is { OmitsLargeValues: true, KeysOnly: false } ? SkippedPages / 2 : 1;

    /// <summary>The last entry ends a run, so a further dead one takes its place.</summary>
    private bool IsInRun => _dead > page.ScanFilter?.DeadKeys;

    /// <summary>Leaves out the rest of the row's folder, if the page has enough of it.</summary>
    /// <returns>The key after which the scan goes on; null = the row is wanted.</returns>
    public Key? TryCut(Entry row)
    {
        if (_folder is not ({ } name, var live) || live < page.ScanFilter!.LiveKeys
            || !row.Key.Utf8.Span.StartsWith(name.Utf8.Span))
            return null;
        _cuts.Add(_entries.Count - 1);
        _folder = default;
        RowsLeft -= RowsPerSeek;
        return _last = FolderRule.LastIn(name);
    }

    /// <returns>False: the row belongs to the next page.</returns>
    public bool TryAdd(Entry row)
    {
        // An intent may stand for a committed value.
        var isDead = page.ScanFilter is { } filter && !row.IsLiveAt(filter.Now) && row.Intent is null;
        var folder = isDead ? null : page.ScanFilter?.Folders?.FolderOf(row.Key);
        var omitsValue = page.KeysOnly || (page.OmitsLargeValues && row.Value.Length >= LargeValue);
        var entry = omitsValue || isDead || folder is not null ? row.WithoutValue() : row;
        var bytes = ScannedPage.SizeOf(entry);
        if (page.LiveAt is { } now && !entry.IsLiveAt(now))
            _skipped += bytes;
        else if (_entries.Count > 0 && _bytes + bytes > page.MaxBytes)
            return false;
        else if (isDead && IsInRun)
            Prolong(entry);
        else
            Append(entry, row.Value.Length, isDead, folder);
        _last = row.Key;
        _skipped += (long)(row.Value.Length - entry.Value.Length) * (isDead ? 1 : WeightOfOmitted);
        RowsLeft--;
        return true;
    }

    /// <summary>Takes tombstones whose partitions were added to <see cref="Partitions"/>.</summary>
    public void Pass(int count, Entry last)
    {
        Prolong(last);
        _last = last.Key;
        RowsLeft -= count;
    }

    /// <param name="isLast">The range has no further row.</param>
    public ScannedPage Finish(bool isLast) => new(_entries, isLast ? null : _last)
    {
        Sizes = page.WantsSizes ? _sizes : null,
        Omissions = _runs.Count + _cuts.Count > 0 ? new Omissions(_runs, Partitions, _cuts) : null,
    };

    private void Append(Entry entry, int size, bool isDead, Key? folder)
    {
        _entries.Add(entry);
        _bytes += ScannedPage.SizeOf(entry);
        if (page.WantsSizes)
            _sizes.Add(isDead ? 0 : size);
        _dead = isDead ? _dead + 1 : 0;
        if (!isDead)
            _folder = (folder, folder?.Equals(_folder.Name) == true ? _folder.Live + 1 : 1);
    }

    private void Prolong(Entry dead)
    {
        var end = _entries.Count - 1;
        Partitions.Add(_entries[end].Key.Partition);
        _bytes += ScannedPage.SizeOf(dead) - ScannedPage.SizeOf(_entries[end]);
        _entries[end] = dead;
        if (_runs.Count == 0 || _runs[^1] != end)
            _runs.Add(end);
    }
}
