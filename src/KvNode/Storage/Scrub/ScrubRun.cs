using KvMessages.Wire;

namespace KvNode.Storage.Scrub;

/// <summary>
/// One pass over all rows of an entry table, with one transaction per page. The good rows on either side of unreadable
/// data bound a damaged range.
/// </summary>
/// <param name="maxBytes">The page size; a single row may exceed it.</param>
/// <param name="onDamagedRow">Gets the key of each damaged row whose key is readable.</param>
/// <param name="after">The pass begins after this key, and comes round to it again; null = at the first row.</param>
internal sealed class ScrubRun(long maxBytes, Action<Key>? onDamagedRow, Key? after = null)
{
    /// <summary>The bytes counted for a damaged spot, whose real size is unknown.</summary>
    private const int DamageSize = 4096;

    private static readonly Key First = Key.FromUtf8([0]);

    private readonly List<DamagedRange> _ranges = [];

    private readonly Key? _began = after;

    /// <summary>The last good row, or where the pass began.</summary>
    private Key? _last = after;

    /// <summary>Whether the pass has reached the table's end, and gone on at its first row.</summary>
    private bool _hasWrapped;

    /// <summary>The damaged spots found since the last good row.</summary>
    private long _spots;

    /// <summary>The number of good rows plus <see cref="DamagedRows"/>.</summary>
    public long Rows { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>The number of unreadable spots, each a row or a block of rows.</summary>
    public long DamagedRows { get; private set; }

    public IReadOnlyList<DamagedRange> Ranges => _ranges;

    public bool IsDone { get; private set; }

    /// <summary>Where the next page begins; null = at the first row.</summary>
    public Key? Position => _last;

    /// <summary>Reads the next page.</summary>
    /// <returns>Bytes that were read.</returns>
    /// <exception cref="EntryTableException">The table cannot be read; the page can be tried again.</exception>
    public long Step(IEntryReader reader)
    {
        var before = Bytes;
        var hadWrapped = _hasWrapped;
        using var cursor = reader.Scan(StartOfPage(), null);
        // A page ends with a good row, where the next one can begin.
        while (!IsDone && _hasWrapped == hadWrapped && (Bytes - before < maxBytes || _spots > 0))
            TakeNext(cursor);
        return Bytes - before;
    }

    /// <summary>
    /// The last good row may be larger than a page, so it is read again only to tell known damage from new damage, or
    /// if its key is too long to extend.
    /// </summary>
    private Key StartOfPage()
    {
        if (_last is null)
            return First;
        byte[] next = [.. _last.Utf8.Span, 0];
        return DamagedRows == 0 && Key.HasValidLength(next) ? Key.FromUtf8(next) : _last;
    }

    private void TakeNext(IEntryCursor cursor)
    {
        try
        {
            var entry = cursor.Next();
            if (entry is not null && entry.Key.Equals(_last))
            {
                // Damage reported before the page's first row belongs to an earlier page.
                CountDamage(-_spots);
                return;
            }

            if (_spots > 0)
                _ranges.Add(new DamagedRange(_last, entry?.Key));
            _spots = 0;
            if (entry is null)
                ReachEnd();
            else
                Take(entry);
        }
        catch (EntryDamagedException e)
        {
            if (e.Key is { } key)
                onDamagedRow?.Invoke(key);
            CountDamage(1);
        }
        catch (TableDamagedException)
        {
            // A scan cannot continue past this damage.
            CountDamage(1);
            _ranges.Add(new DamagedRange(_last, null));
            ReachEnd();
        }
    }

    private void ReachEnd()
    {
        if (_began is null || _hasWrapped)
        {
            IsDone = true;
        }
        else
        {
            _last = null;
            _spots = 0;
            _hasWrapped = true;
        }
    }

    private void CountDamage(long spots)
    {
        _spots += spots;
        DamagedRows += spots;
        Rows += spots;
        Bytes += spots * DamageSize;
    }

    private void Take(Entry entry)
    {
        _last = entry.Key;
        IsDone = _hasWrapped && entry.Key.CompareTo(_began) >= 0;
        Rows++;
        Bytes += entry.Key.Utf8.Length + EntryCodec.SizeOf(entry);
    }
}
