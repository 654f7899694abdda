using KvNode.Storage.Scrub;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Rocks;

/// <summary>A node's state in RocksDB: the newest entry of each key. The journal covers unflushed writes.</summary>
internal sealed class RocksTable : IDirectTable
{
    /// <summary>The lowest possible key.</summary>
    public static readonly Key FirstKey = Key.FromUtf8([0]);

    private readonly RocksDatabase _database;
    private readonly RocksMeta _meta;
    private readonly BlobCollector _blobs;
    private readonly RowHeaders _headers;
    private readonly TombstoneRuns _runs = new();

    /// <summary>Allows one writer at a time.</summary>
    private readonly Lock _writing = new();

    /// <summary>Null while the state has no index, as in a migration or a backup. The build finds those rows.</summary>
    private RocksDigestQueue? _queue;

    private RocksTable(RocksDatabase database, RocksSettings settings)
    {
        _database = database;
        _meta = new RocksMeta(database);
        _blobs = new BlobCollector(database, _meta, settings);
        _headers = new RowHeaders(database, _meta.Seal, settings.IsReadOnly ? null : _writing);
        if (!settings.IsReadOnly && database.Number("rocksdb.total-sst-files-size", RocksFamily.Index) > 0)
            _queue = new RocksDigestQueue(database);
    }

    public string Id => _meta.Id;

    public string Place => _database.Place;

    public IReadOnlyList<FlushMark> Marks => [];

    public JournalMark Mark => _meta.Mark;

    public Version Highest => _meta.Highest;

    public TableSize Size => new(
        _database.Number("rocksdb.estimate-num-keys"),
        _database.Number("rocksdb.total-sst-files-size") + _database.Number("rocksdb.total-blob-file-size"));

    public long Unflushed => _database.Number("rocksdb.cur-size-all-mem-tables");

    long IEntryTable.CompactionBacklog => _database.CompactionBacklog;

    /// <exception cref="EntryTableException">It cannot be opened, or is damaged.</exception>
    public static RocksTable Open(RocksSettings settings)
    {
        RocksRescue.RunIfDue(settings);
        var table = OpenAsItIs(settings);
        if (table.Size.Bytes > settings.CheckBelow || table.IsWhole())
            return table;
        table.Dispose();
        RocksRescue.Run(settings);
        return OpenAsItIs(settings);
    }

    /// <summary>
    /// Opens the files read-only. With <see cref="RocksSettings.Frozen"/>, another process may write them.
    /// </summary>
    /// <exception cref="EntryTableException">The state cannot be opened, perhaps because the other process has just
    /// replaced a file.</exception>
    public static RocksTable OpenToRead(RocksSettings settings) => OpenAsItIs(settings with { IsReadOnly = true });

    public Entry? Find(Key key)
    {
        var row = FindRow(key);
        if (row is null && Lost.Count > 0 && Lost.FirstOrDefault(range => range.Covers(key)) is { } range)
            throw new EntryDamagedException(key, $"{Place} has lost rows {range}: cannot tell whether '{key}' exists");
        return row;
    }

    public bool TryPeek(Key key, out Entry? entry)
    {
        try
        {
            var stored = _database.Get(RocksFamily.Entries, key.Utf8.Span, LookupOptions.InMemory);
            entry = stored is null ? null : RocksRow.Read(Place, key, stored);
            return true;
        }
        catch (EntryTableException)
        {
            // RocksDB reports a row beyond its memory as an incomplete result. Find meets any real fault again.
            entry = null;
            return false;
        }
    }

    public void Apply(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        lock (_writing)
            Write(entries, sequenceNr);
    }

    public long Flush()
    {
        var sequenceNr = Mark.SequenceNr;
        _blobs.BeforeFlush();
        _database.Flush();
        _blobs.StartIfDue();
        return sequenceNr;
    }

    public void BeginJournal() => _meta.BeginJournal();

    /// <inheritdoc cref="RocksMeta.Lost"/>
    public IReadOnlyList<DamagedRange> Lost => _meta.Lost;

    public int LostRanges => Lost.Count;

    public bool CanPurge => true;

    public bool KeepsTags => true;

    public bool KeepsIntents => true;

    public void ForgetLost() => _meta.ForgetLost();

    public void Reclaim(CancellationToken stop) => _blobs.CollectAll(rewritesAll: true, stop);

    /// <summary>Frees the space of values that were deleted or overwritten.</summary>
    /// <exception cref="EntryTableException">Some of the space may still be in use.</exception>
    public void DropReplaced(CancellationToken stop) => _blobs.CollectAll(rewritesAll: false, stop);

    /// <inheritdoc cref="RocksDatabase.SetAutoCompaction"/>
    public void SetAutoCompaction(bool isOn) => _database.SetAutoCompaction(isOn);

    /// <inheritdoc cref="RocksDatabase.Save"/>
    public void Save(string folder) => _database.Save(folder);

    public IEntryReader OpenReader() => new RocksReader(this, _database, _runs, _headers);

    public IEntryWriter OpenWriter() => new RocksWriter(this);

    public IDigestStore OpenDigests()
    {
        lock (_writing)
            return new RocksDigests(_database, _queue ??= new RocksDigestQueue(_database));
    }

    public void ReportOwnReadsTo(Action<Key, Exception> onFailed) => _blobs.ReportReadsTo(onFailed);

    public void Dispose()
    {
        _blobs.Dispose();
        _database.Dispose();
    }

    /// <summary>Like <see cref="Find"/>, but ignores lost ranges.</summary>
    internal Entry? FindRow(Key key) => _database.Get(RocksFamily.Entries, key.Utf8.Span) is { } stored
        ? RocksRow.Read(Place, key, stored)
        : null;

    /// <inheritdoc cref="RowHeaders.Find"/>
    internal Entry? FindWithoutValue(Key key) => _headers.Find(key);

    /// <summary>Writes the entries that supersede their rows. Each key may occur only once.</summary>
    internal void Merge(IEnumerable<Entry> entries)
    {
        lock (_writing)
            Write([.. entries.Where(entry => entry.Supersedes(FindRow(entry.Key)))], Mark.SequenceNr);
    }

    /// <summary>Removes rows of the <see cref="ExpiryIndex"/> whose entries have been replaced.</summary>
    internal void Forget(IReadOnlyList<byte[]> rows)
    {
        if (rows.Count == 0)
            return;
        lock (_writing)
        {
            using var batch = new RocksBatch(_database);
            foreach (var row in rows)
            {
                // The key may have been rewritten with the same expiry in the meantime.
                var (key, expiresAt) = ExpiryIndex.Read(row);
                if (FindWithoutValue(key)?.ExpiresAt != expiresAt)
                    batch.Delete(RocksFamily.Expiry, row);
            }

            batch.Write();
        }
    }

    private static RocksTable OpenAsItIs(RocksSettings settings)
    {
        var database = new RocksDatabase(settings);
        try
        {
            if (!settings.IsReadOnly)
                BlobCheck.ThrowIfIncomplete(database);
            return new RocksTable(database, settings);
        }
        catch
        {
            database.Dispose();
            throw;
        }
    }

    private bool IsWhole() => _database.IsWhole() && BlobCheck.AreWhole(_database);

    private void Write(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        using var batch = new RocksBatch(_database);
        var highest = Highest;
        foreach (var entry in entries)
        {
            if (entry.IsPurge)
                batch.Delete(RocksFamily.Entries, entry.Key.Utf8.Span);
            else
                RocksRow.Add(batch, entry);
            ExpiryIndex.Add(batch, entry);
            _headers.Add(batch, entry);
            if (entry.Version > highest)
                highest = entry.Version;
        }

        _queue?.Add(batch, entries);
        _meta.Add(batch, sequenceNr, highest);
        _meta.Seal.Add(batch, Mark with { SequenceNr = sequenceNr });
        _runs.Write(entries, batch.Write);
        _queue?.Written();
        _blobs.OnWritten(entries);
        _meta.Applied(sequenceNr, highest);
    }

    /// <summary>
    /// Writes entries that bypass the journal, such as those of another data folder, to a <see cref="RocksTable"/>.
    /// </summary>
    private sealed class RocksWriter(RocksTable table) : IEntryWriter
    {
        /// <summary>Does nothing: this table tracks its journal position, and needs no checkpoints.</summary>
        public void Mark(IReadOnlyList<FlushMark> checkpoints)
        {
        }

        public void Merge(IReadOnlyList<Entry> entries) => table.Merge(entries);

        public void Sync() => table.Flush();

        public void Dispose()
        {
            // The writer owns no resources.
        }
    }
}
