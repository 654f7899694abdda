using KvNode.Storage.Cache;
using KvNode.Storage.Scrub;
using KvNode.Storage.State;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Buffered;

/// <summary>
/// The state for a table that is slower than memory, with a bounded buffer of committed entries in front of it. The
/// table does not track its position in the journal, so a start replays every event that the journal still has.
/// </summary>
/// <remarks>
/// Lookups, the cache and the index take a buffered entry for its key's newest. A replayed entry may not be, so until
/// <see cref="EndReplay"/> the state only fills its buffer.
/// </remarks>
/// <param name="table">Used only for reading.</param>
/// <param name="limit">The size limit of the buffers, in bytes.</param>
internal sealed class BufferedState(
    IEntryTable table, long limit, FlushCheckpoints checkpoints, TableFlush flush, RowCache rows, RowLoaders loaders)
    : ILoadingState
{
    private readonly string _journal = $"journal-{table.Id}";

    /// <summary>Guards adding to the buffer and swapping it.</summary>
    private readonly Lock _filling = new();

    /// <summary>Allows one flush at a time.</summary>
    private readonly Lock _flushing = new();

    private Buffers _buffers = new(new EntryBuffer(), null);
    private long _sequenceNr = JournalMark.Unknown;
    private ulong _highest = checkpoints.Highest.Value;

    /// <summary>
    /// Bytes committed since the last flush began. The journal keeps every entry, the buffer only each key's newest.
    /// </summary>
    private long _gathered;

    private DigestIndex? _index;
    private volatile bool _isReplaying = true;

    /// <summary>A failed sync. A later one proves nothing, so no flush may succeed and trim the journal.</summary>
    private TableStoppedException? _stopped;

    /// <summary>Ends <see cref="Reclaim"/>.</summary>
    public CancellationToken Stopping { get; init; }

    /// <summary>Asked before the buffers and the table; null = none.</summary>
    public EntryCache? Cache { get; init; }

    public IEntryIndex Index => Digests;

    public WriteMonitor Writes { get; } = new();

    public IEntryTable Table => new BufferedTable(table, () => Buffers);

    public JournalMark Mark => new(_journal, Volatile.Read(ref _sequenceNr));

    public Version Highest => new(Volatile.Read(ref _highest));

    public long Unflushed => Buffers.Bytes;

    /// <summary>
    /// True at half the limit, so one half fills while the other is flushed. It can be true during a flush too: if the
    /// buffer is full when that flush ends, it accepts no write that could trigger the next one.
    /// </summary>
    public bool IsFlushDue => Volatile.Read(ref _gathered) >= limit / 2;

    public bool IsFull => Buffers.Bytes >= limit;

    private Buffers Buffers => Volatile.Read(ref _buffers);

    private DigestIndex Digests => Volatile.Read(ref _index) ?? OpenIndex();

    public bool TryFind(Key key, Version above, out Entry? entry)
    {
        var seen = 0L;
        entry = Cache?.Find(key, out seen);
        if (entry is not null)
            return true;
        var isKnown = TryFindUncached(key, above, out entry);
        if (entry is not null)
            Cache?.Keep(entry, seen);
        return isKnown;
    }

    public Version CachedVersion(Key key) => Cache?.VersionOf(key) ?? Version.None;

    public void Load(ReplicaRequest request, IActorRef asker, IActorRef replica) =>
        loaders.Load(new RowRequest(rows, request, asker, replica) { Index = Digests });

    public void Apply(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        lock (_filling)
        {
            if (_isReplaying)
                _buffers.Filling.Put(entries);
            else
                Publish(entries);
            foreach (var entry in entries)
            {
                _gathered += EntryBuffer.SizeOf(entry);
                _highest = Math.Max(_highest, entry.Version.Value);
            }

            _sequenceNr = sequenceNr;
        }
    }

    public void EndReplay()
    {
        if (!_isReplaying)
            return;
        using var replay = new ReplayMerge(table, checkpoints, Buffers.Filling);
        foreach (var entries in replay.Batches())
        {
            lock (_filling)
                Publish(entries);
        }

        // A row may be larger than the entry that it has replaced, and a full buffer must be due for a flush.
        lock (_filling)
            _gathered = Math.Max(_gathered, Buffers.Bytes);
        _isReplaying = false;
    }

    public long Flush()
    {
        // The flush timer may fire during a long replay. No event may be trimmed yet.
        if (_isReplaying)
            return JournalMark.Unknown;
        lock (_flushing)
        {
            if (_stopped is not null)
                throw _stopped;
            Volatile.Write(ref _gathered, 0);
            // First write the older buffer that a failed flush may have left.
            WriteBuffer();
            var sequenceNr = ExchangeBuffer();
            WriteBuffer();
            return sequenceNr;
        }
    }

    /// <summary>Continues the journal's numbering. The table stores no event numbers, so reuse is safe.</summary>
    public void BeginJournal(long end) => Volatile.Write(ref _sequenceNr, end);

    public void ForgetLost() => table.ForgetLost();

    public void Persist() => Flush();

    public bool Reclaim()
    {
        Persist();
        table.Reclaim(Stopping);
        return !Stopping.IsCancellationRequested;
    }

    /// <summary>Hands each key's newest entry to the buffer, the cache and the index.</summary>
    private void Publish(IReadOnlyList<Entry> entries)
    {
        Cache?.BeginCommit(entries);
        Writes.Record(entries);
        _buffers.Filling.Put(entries);
        Writes.Record(entries);
        Cache?.EndCommit(entries);
        Digests.Enqueue(entries);
    }

    private bool TryFindUncached(Key key, Version above, out Entry? entry)
    {
        entry = Buffers.Find(key);
        if (entry is not null)
        {
            entry = entry.IsPurge ? null : entry;
            return true;
        }

        // Read the ceiling after the buffers: a flush raises it before the flushed entries leave them.
        var ceiling = checkpoints.CeilingOf(key.Partition);
        return above > ceiling || ceiling == Version.None || rows.TryFind(key, out entry);
    }

    private DigestIndex OpenIndex()
    {
        // Without the guard, a scan continues past damaged rows.
        var scanned = new BufferedTable((table as GuardedTable)?.Inner ?? table, () => Buffers);
        lock (_filling)
            return _index ??= new DigestIndex(table.OpenDigests(), scanned, flush.SyncJournal);
    }

    /// <returns>The sequence number of the last event applied before the swap.</returns>
    private long ExchangeBuffer()
    {
        lock (_filling)
        {
            if (_buffers.Filling.Count is var count and > 0)
                Volatile.Write(ref _buffers, new Buffers(new EntryBuffer(count), _buffers.Filling));
            _gathered = 0;
            return _sequenceNr;
        }
    }

    private void WriteBuffer()
    {
        if (Buffers.Flushing is not { } buffer)
            return;
        try
        {
            flush.Run(buffer);
            // Once the journal is trimmed, no replay can bring these entries to the index.
            Digests.CatchUp();
        }
        catch (TableStoppedException e)
        {
            _stopped = e;
            throw;
        }
        catch (Exception e) when (e is not EntryTableException)
        {
            // A custom table may throw anything. The buffer keeps its entries, so the flush can be retried.
            throw new EntryTableException($"{table.Place}: {e.Message}", e);
        }

        rows.Overtake(buffer);
        lock (_filling)
            Volatile.Write(ref _buffers, _buffers with { Flushing = null });
    }

    /// <summary>A read-only view of a table that includes the buffered entries.</summary>
    /// <param name="buffers">Returns the current buffers.</param>
    private sealed class BufferedTable(IEntryTable table, Func<Buffers> buffers) : IEntryTable
    {
        public string Id => table.Id;

        public string Place => table.Place;

        public IReadOnlyList<FlushMark> Marks => table.Marks;

        public TableSize Size => table.Size is var size ? size with { Rows = size.Rows + buffers().Count } : size;

        public IEntryReader OpenReader() => new BufferedReader(buffers, table.OpenReader());

        public IEntryReader OpenScanner() => new BufferedReader(buffers, table.OpenScanner());

        /// <summary>Only a flush writes.</summary>
        public IEntryWriter OpenWriter() => throw new NotSupportedException($"{Place} can be written only by a flush");

        public void Dispose() => table.Dispose();
    }
}
