using System.Buffers;
using KvMessages.Repair;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Rocks;

/// <summary>
/// The digests that wait for a fold: one row per event, written in the event's own batch. RocksDB may flush at any
/// moment, and a start does not replay what it has flushed, so a queue in memory would lose digests in a crash.
/// </summary>
internal sealed class RocksDigestQueue(RocksDatabase database)
{
    /// <summary>The kind of the queue's <see cref="IndexRows"/>.</summary>
    public const char Kind = 'q';

    private readonly IndexRows _rows = new(database, Kind);
    private readonly ArrayBufferWriter<byte> _packed = new();
    private readonly PackedDigests _part = new();
    private readonly List<ulong> _numbers = [];

    /// <summary>All rows below this number are deleted.</summary>
    private ulong _head;

    /// <summary>Counts <see cref="Written"/>. It begins above 0, since a former run may have left rows.</summary>
    private long _written = 1;

    /// <summary>The count of writes when the last complete drain began.</summary>
    private long _drained;

    /// <summary>The batch must be written, or given up, before the next call.</summary>
    public void Add(RocksBatch batch, IReadOnlyList<Entry> entries)
    {
        if (entries.Count == 0)
            return;
        _packed.ResetWrittenCount();
        PackedDigests.Pack(entries, _packed);
        batch.Put(RocksFamily.Index, _rows.KeyOf(database.Writes), _packed.WrittenSpan);
    }

    /// <summary>Call it when a batch of <see cref="Add"/> is in the database.</summary>
    public void Written() => Interlocked.Increment(ref _written);

    /// <inheritdoc cref="IDigestStore.Drain"/>
    public void Drain(Action<ArraySegment<EntryStamp>> fold, int batchSize)
    {
        database.ThrowIfIndexIsDamaged();
        // A survey asks for hundreds of roots in a row, and even an empty scan costs more than a root.
        var written = Volatile.Read(ref _written);
        if (written == _drained)
            return;
        var last = database.Writes;
        while (_head <= last && ReadPart(last))
        {
            foreach (var digests in _part.Sorted().Chunk(batchSize))
                fold(digests);
            foreach (var numbers in _numbers.Chunk(batchSize))
                Delete(numbers);
        }

        _drained = written;
    }

    private bool ReadPart(ulong last)
    {
        _part.Clear();
        _numbers.Clear();
        try
        {
            _rows.Scan(_head, last, (number, _, row) =>
            {
                _numbers.Add(number);
                _part.Add(row);
                return !_part.IsFull;
            });
        }
        catch (EntryTableException e) when (e is not (TableDamagedException or TableStoppedException))
        {
            throw new UnreadableQueueException(e);
        }

        return _numbers.Count > 0;
    }

    private void Delete(ulong[] numbers)
    {
        using var batch = new RocksBatch(database);
        foreach (var number in numbers)
            batch.SingleDelete(RocksFamily.Index, _rows.KeyOf(number));
        batch.Write();
        _head = numbers[^1] + 1;
    }
}
