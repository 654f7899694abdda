using KvNode.Storage.Cache;
using KvNode.Storage.Trees;

namespace KvNode.Storage.State;

/// <summary>The state for a table that is fast enough to need no write buffer.</summary>
/// <param name="flushBytes">A flush is due after this many bytes, because the journal must keep whatever the table
/// holds only in memory.</param>
/// <param name="headStart">The share of those bytes by which the first flush comes sooner.</param>
internal sealed class DirectState(IDirectTable table, long flushBytes, double headStart = 0) : IEntryState
{
    private readonly DigestIndex _index = new(
        table.OpenDigests(), table,
        syncJournal: static () => throw new NotSupportedException("a direct table stores its index with its rows"));

    private readonly Lock _flushing = new();
    private long _applied = (long)(flushBytes * headStart);

    /// <summary>A failed sync. A later one proves nothing, so no flush may succeed and trim the journal.</summary>
    private TableStoppedException? _stopped;

    /// <summary>Ends <see cref="Reclaim"/>.</summary>
    public CancellationToken Stopping { get; init; }

    public EntryCache? Cache { get; init; }

    public IEntryIndex Index => _index;

    public WriteMonitor Writes { get; } = new();

    public IEntryTable Table => table;

    public JournalMark Mark => table.Mark;

    public Version Highest => table.Highest;

    public long Unflushed => table.Unflushed;

    public bool IsFlushDue => _applied >= flushBytes;

    /// <summary>Never true: the table limits its own memory.</summary>
    public bool IsFull => false;

    /// <summary>
    /// Less than the half at which RocksDB flushes by itself. A flush just after that would add a nearly empty file,
    /// and RocksDB begins a compaction by the number of files.
    /// </summary>
    public static long FlushBytesOf(long memtableSize) => memtableSize * 2 / 5;

    public bool TryFind(Key key, Version above, out Entry? entry) => (entry = Cache?.Find(key, out _)) is not null;

    public bool TryPeek(Key key, out Entry? entry) =>
        TryFind(key, Version.None, out entry) || table.TryPeek(key, out entry);

    /// <summary>Looks up a key, and may wait for the disk.</summary>
    /// <inheritdoc cref="IDirectTable.Find"/>
    public Entry? Find(Key key)
    {
        var seen = 0L;
        if (Cache?.Find(key, out seen) is { } cached)
            return cached;
        var entry = table.Find(key);
        if (entry is not null)
            Cache?.Keep(entry, seen);
        return entry;
    }

    public Version CachedVersion(Key key) => Cache?.VersionOf(key) ?? Version.None;

    public void Apply(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        Cache?.BeginCommit(entries);
        Writes.Record(entries);
        table.Apply(entries, sequenceNr);
        Writes.Record(entries);
        Cache?.EndCommit(entries);
        _index.Enqueue(entries);
        Interlocked.Add(ref _applied, entries.Sum(static entry => (long)entry.Value.Length + entry.Key.Utf8.Length));
    }

    public long Flush()
    {
        Volatile.Write(ref _applied, 0);
        _index.CatchUp();
        return FlushTable();
    }

    public void EndReplay()
    {
        // The table knows its position in the journal, so every replayed event was newer than its rows.
    }

    public void BeginJournal(long end) => table.BeginJournal();

    public void ForgetLost() => table.ForgetLost();

    public void Persist() => FlushTable();

    public bool Reclaim()
    {
        _index.CatchUp();
        table.Reclaim(Stopping);
        return !Stopping.IsCancellationRequested;
    }

    private long FlushTable()
    {
        lock (_flushing)
        {
            if (_stopped is not null)
                throw _stopped;
            try
            {
                return table.Flush();
            }
            catch (TableStoppedException e)
            {
                _stopped = e;
                throw;
            }
        }
    }
}
