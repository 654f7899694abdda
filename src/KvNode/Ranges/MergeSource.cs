namespace KvNode.Ranges;

/// <summary>
/// One node's entries that are not merged yet. If something that the node has left out turns out to matter, the rest of
/// its pages is dropped, and it is asked again from there.
/// </summary>
internal sealed class MergeSource
{
    private const int Growth = 4;
    private const int MaxDetail = 1 << 16;

    private List<Row> _rows = [];
    private int _at;
    private bool _isLastPage;
    private bool _isRewound;

    /// <summary>Where the next page begins; null = after the keys that are merged.</summary>
    public Key? Next { get; private set; }

    /// <summary>True: the next page begins with <see cref="Next"/>; false: after it.</summary>
    public bool IncludesNext { get; private set; }

    /// <summary>
    /// How many times the usual part of each run and folder the node is to send. It grows with each rewind, so that a
    /// replica which has missed many deletions costs a few rounds, and not one for each.
    /// </summary>
    public int Detail { get; private set; } = 1;

    /// <summary>True: the node may omit values, so its empty ones cannot be shown.</summary>
    public bool OmitsValues { get; set; }

    public Entry? Head => _at < _rows.Count ? _rows[_at].Entry : null;

    /// <summary>The bytes of the value that <see cref="Head"/> has on its node.</summary>
    public int HeadSize => _rows[_at].Size;

    /// <summary>The unmerged keys that have an intent on this node.</summary>
    public IEnumerable<Key> KeysWithIntents =>
        _rows.Skip(_at).Where(static row => row.Entry.Intent is not null).Select(static row => row.Entry.Key);

    public bool HasEnded => _isLastPage && _at == _rows.Count;

    public bool IsDry => Head is null && !HasEnded;

    /// <summary>Half of the bytes are merged. Refilled only then, a source holds at most two pages.</summary>
    public bool IsLow => IsDry || BytesOf(_rows.Skip(_at)) <= BytesOf(_rows.Take(_at));

    public bool HasMore => !_isLastPage;

    public int Pages { get; private set; }

    public void Add(ScannedPage page)
    {
        _rows = [.. _rows.Skip(_at), .. RowsOf(page)];
        if (page.Omissions is not null && !_isRewound)
            Detail = Math.Max(1, Detail / Growth);
        _at = 0;
        Next = page.Next;
        IncludesNext = false;
        _isLastPage = page.Next is null;
        _isRewound = false;
        Pages++;
    }

    public void End() => (_rows, _at, _isLastPage) = ([], 0, true);

    /// <summary>The merge has gone on since the <see cref="End"/>, so the old position would repeat keys.</summary>
    public void Reopen() => (_isLastPage, Next, IncludesNext) = (false, null, false);

    /// <summary>Whether the node may have left out a dead entry of the lowest unmerged key.</summary>
    public bool MayHide(Key key) =>
        Head?.Key.Equals(key) == false && _rows[_at].DeadBefore?.Contains(key.Partition) == true;

    /// <summary>Compares two heads of one key. One version has one value, so a tie goes to the head with it.</summary>
    public bool Supersedes(MergeSource other)
    {
        if (OmitsValues == other.OmitsValues)
            return Head!.Supersedes(other.Head);
        var (ours, theirs) = (Head!.WithoutValue(), other.Head!.WithoutValue());
        return OmitsValues ? ours.Supersedes(theirs) : !theirs.Supersedes(ours);
    }

    public void Rewind(Key key, bool includesKey)
    {
        _rows = [];
        _at = 0;
        _isLastPage = false;
        _isRewound = true;
        (Next, IncludesNext, Detail) = (key, includesKey, Math.Min(Detail * Growth, MaxDetail));
    }

    /// <summary>The key is merged. If it is in a folder, that still lacks a live key.</summary>
    public void StepOver(Key key)
    {
        if (Head?.Key.Equals(key) == true && _rows[_at++].IsCut)
            Rewind(key, includesKey: false);
    }

    /// <summary>Nothing up to this key matters any more.</summary>
    public void SkipPast(Key key)
    {
        while (Head?.Key.CompareTo(key) <= 0)
            _at++;
        if (HasMore && key.CompareTo(Next) >= 0)
            (Next, IncludesNext) = (key, false);
    }

    private static long BytesOf(IEnumerable<Row> rows) => rows.Sum(static row => (long)ScannedPage.SizeOf(row.Entry));

    private static Row[] RowsOf(ScannedPage page)
    {
        Row[] rows = [.. page.Entries.Select((entry, i) => new Row(entry, page.Sizes?[i] ?? entry.Value.Length))];
        if (page.Omissions is not { } omissions)
            return rows;
        foreach (var index in omissions.Runs)
            rows[index] = rows[index] with { DeadBefore = omissions.Partitions };
        foreach (var index in omissions.Cuts)
            rows[index] = rows[index] with { IsCut = true };
        return rows;
    }

    /// <param name="DeadBefore">See <see cref="Omissions.Runs"/>; null = none are left out.</param>
    /// <param name="IsCut">See <see cref="Omissions.Cuts"/>.</param>
    private readonly record struct Row(Entry Entry, int Size, PartitionSet? DeadBefore = null, bool IsCut = false);
}
