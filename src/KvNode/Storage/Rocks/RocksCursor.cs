using KvMessages.Wire;
using KvNode.Storage.Scrub;
using KvNode.Storage.Tables;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Scans rows in key order, as of the start of the scan. Rows after a damaged block are read as of the moment when the
/// scan passes the damage, and the header of a blob when the scan reaches it. Closing the database waits for open
/// cursors.
/// </summary>
/// <remarks>
/// An iterator is consistent on its own, so the cursor takes no snapshot. Releasing a snapshot makes RocksDB compact
/// files to drop what only snapshots need, and if one of those files is damaged, RocksDB refuses further writes.
/// Scanning a damaged state would then stop the node.
/// </remarks>
internal sealed class RocksCursor : ISeekingCursor
{
    /// <summary>Passing a known run costs about as much as reading this many rows.</summary>
    private const int RowsPerSeek = 32;

    private readonly RocksDatabase _database;
    private readonly RocksHandles _handles;
    private readonly TombstoneRuns.Scan? _runs;
    private readonly RowHeaders? _headers;
    private readonly TombstoneTrail _trail = new();

    /// <summary>Holds the bounds, which RocksDB reads for as long as an iterator lives.</summary>
    private readonly ReadOptions _options;

    /// <summary>The lost ranges that have not been reported yet, in key order.</summary>
    private readonly Queue<DamagedRange> _lost;

    private Iterator _rows;

    /// <summary>The last key read; initially the start of the scan.</summary>
    private Key _last;

    private Position _position = Position.AtRow;
    private bool _isDisposed;

    /// <param name="from">Included.</param>
    /// <param name="to">Excluded; null = to the end.</param>
    /// <param name="lost">Ranges that have lost rows.</param>
    /// <param name="runs">Those of the database; null = every tombstone is read.</param>
    /// <param name="headers">Stand in for the blobs, which then stay unread; null = every value is read.</param>
    /// <exception cref="EntryTableException">The database is closed.</exception>
    public RocksCursor(
        RocksDatabase database, Key from, Key? to, IEnumerable<DamagedRange> lost, TombstoneRuns? runs = null,
        RowHeaders? headers = null)
    {
        _database = database;
        _last = from;
        _headers = headers;
        _options = headers is null ? OptionsOf(from, to) : RowHeaders.LeaveBlobsUnread(OptionsOf(from, to));
        _lost = new Queue<DamagedRange>(lost.Where(range => range.Meets(from, to)));
        _handles = database.Enter();
        _runs = runs?.Begin(from, to);
        _rows = Open().Seek(from.Utf8.Span);
    }

    private enum Position
    {
        /// <summary>At the row that comes next.</summary>
        AtRow,

        /// <summary>At the row that was read last.</summary>
        BehindRow,

        /// <summary>Before rows that cannot be read.</summary>
        AtDamage,

        AtEnd,
    }

    public Entry? Next()
    {
        for (var previous = _position == Position.BehindRow ? _last : null; TryMove(); previous = _last)
        {
            var key = Key.FromUtf8(_rows.GetKeySpan());
            ThrowIfLost(key);
            _last = key;
            _position = Position.BehindRow;
            var row = _rows.GetValueSpan();
            var entry = row.IsEmpty && _headers is not null
                ? _headers.OfBlob(key)
                : RocksRow.Read(_database.Place, key, row.ToArray());
            if (entry is null)
                continue;
            if (entry.IsTombstone && previous is not null && MayPass(key.Utf8.Span))
                _trail.Add(previous, entry);
            return entry;
        }

        return null;
    }

    public void Seek(Key key)
    {
        if (_position == Position.AtEnd)
            return;
        _rows.Seek(key.Utf8.Span);
        _last = key;
        _position = Position.AtRow;
    }

    /// <summary>Whatever is unusual is left to <see cref="Next"/>.</summary>
    public (int Count, Entry? Last) PassTombstones(int most, PartitionSet partitions)
    {
        var count = 0;
        var last = (Entry?)null;
        if (_trail.Take() is { } trail)
            _runs?.Add(trail);
        while (count < most && _position == Position.BehindRow && _lost.Count == 0)
        {
            var known = _runs?.RunAhead(_last);
            var isInKnown = known?.After.CompareTo(_last) <= 0;
            var passed = isInKnown ? SeekBehind(known!) : null;
            if ((passed ?? ReadRun(most - count, isInKnown ? null : known?.After)) is not { } run)
                break;
            partitions.Add(run.Partitions);
            count = Math.Min(most, count + (passed is null ? (int)run.Rows : RowsPerSeek));
            last = run.Last;
            _last = run.End;
        }

        return (count, last);
    }

    public void Dispose()
    {
        if (_isDisposed)
            return;
        _isDisposed = true;
        _rows.Dispose();
        GC.KeepAlive(_options);
        _runs?.Dispose();
        _database.Leave();
    }

    /// <summary>
    /// Without bounds, an iterator steps over all purged rows up to the next one that exists, however far away. It does
    /// not fill the block cache: a scan reads each block once and would evict hot blocks.
    /// </summary>
    private static ReadOptions OptionsOf(Key from, Key? to)
    {
        var options = new ReadOptions().SetFillCache(false).SetIterateLowerBound(from.Utf8.ToArray());
        return to is null ? options : options.SetIterateUpperBound(to.Utf8.ToArray());
    }

    private static bool MayPass(ReadOnlySpan<byte> key) =>
        key is { Length: <= Key.MaxBytes } and [not HiddenKeys.Marker, ..];

    /// <returns>Null if the cursor has not moved, since no last row of the run was found ahead.</returns>
    private TombstoneRun? SeekBehind(TombstoneRun known)
    {
        var run = known.Last is not null ? known : LastBefore(known.End) is { } row ? _runs!.EndAt(known, row) : null;
        if (run is null)
            return null;
        var last = run.End.Utf8.Span;
        _rows.Seek(last);
        if (!_rows.Valid() || !_rows.GetKeySpan().SequenceEqual(last))
            _position = Position.AtRow;
        return run;
    }

    /// <summary>
    /// Finds the last row between the cursor and a key, if it is a tombstone. It takes another iterator, since one that
    /// has hit damage may end silently. Reading forward then reports that damage.
    /// </summary>
    private Entry? LastBefore(Key end)
    {
        var options = RowHeaders.LeaveBlobsUnread(OptionsOf(_last, end));
        using var rows = _handles.Db.NewIterator(_handles[RocksFamily.Entries], options).SeekToLast();
        var last = rows.Valid() && !rows.GetKeySpan().SequenceEqual(_last.Utf8.Span)
            && EntryCodec.IsTombstone(rows.GetValueSpan())
                ? EntryCodec.Read(Key.FromUtf8(rows.GetKeySpan()), rows.GetValueSpan().ToArray())
                : null;
        GC.KeepAlive(options);
        return last;
    }

    /// <summary>Reads the tombstones that come next, and allocates a key only for the last one.</summary>
    /// <param name="until">Where a known run begins, if one does.</param>
    /// <returns>Null if there are none.</returns>
    private TombstoneRun? ReadRun(int most, Key? until)
    {
        Span<byte> lastKey = stackalloc byte[Key.MaxBytes];
        Span<byte> lastRow = stackalloc byte[EntryCodec.MaxTombstoneSize];
        var count = 0;
        var keyLength = 0;
        var rowLength = 0;
        var partitions = new PartitionSet();
        while (count < most)
        {
            _rows.Next();
            var key = _rows.Valid() ? _rows.GetKeySpan() : default;
            var row = MayPass(key) ? _rows.GetValueSpan() : default;
            if (!EntryCodec.IsTombstone(row))
            {
                _position = Position.AtRow;
                break;
            }

            key.CopyTo(lastKey);
            row.CopyTo(lastRow);
            (keyLength, rowLength) = (key.Length, row.Length);
            count++;
            partitions.Add(Key.PartitionOf(key));
            if (until is not null && key.SequenceCompareTo(until.Utf8.Span) >= 0)
                break;
        }

        if (count == 0)
            return null;
        var last = EntryCodec.Read(Key.FromUtf8(lastKey[..keyLength]), lastRow[..rowLength].ToArray());
        var run = new TombstoneRun(_last, last, count, partitions);
        _runs?.Add(run);
        return run;
    }

    /// <returns>False at the end.</returns>
    private bool TryMove()
    {
        if (_position == Position.BehindRow)
            _rows.Next();
        var canRead = _position != Position.AtEnd && (_position != Position.AtDamage || TryPassDamage());
        _position = canRead ? Position.AtRow : Position.AtEnd;
        if (canRead && _rows.Valid())
            return true;
        if (canRead)
            ThrowIfDamaged();
        _position = Position.AtEnd;
        ThrowIfLost(next: null);
        return false;
    }

    private bool TryPassDamage()
    {
        if (ResumePoint.Find(Open, _last.Utf8.Span) is not { } behind)
            return false;
        _rows.Dispose();
        _rows = behind;
        return true;
    }

    private Iterator Open() => _handles.Db.NewIterator(_handles[RocksFamily.Entries], _options);

    /// <summary>Reports a lost range before the first row past its start, or at the end of the scan.</summary>
    private void ThrowIfLost(Key? next)
    {
        if (_lost.TryPeek(out var range) && (next is null || range.From is null || range.From.CompareTo(next) < 0))
            throw new EntryDamagedException(null, $"{_database.Place} has lost rows {_lost.Dequeue()}");
    }

    /// <summary>An iterator that hits damage simply ends; only its status shows the error.</summary>
    private void ThrowIfDamaged()
    {
        try
        {
            Native.Instance.rocksdb_iter_get_error(_rows.Handle);
        }
        catch (RocksDbException e) when (RocksFailure.IsDamage(e))
        {
            _position = Position.AtDamage;
            var place = _last.Equals(RocksTable.FirstKey) ? "at its first rows" : $"after '{_last}'";
            throw new EntryDamagedException(
                null, $"{_database.Place} is damaged {place}: {e.Message}. {RocksFailure.Cure}");
        }
        catch (RocksDbException e)
        {
            throw RocksFailure.Of(_database.Place, e);
        }
    }
}
