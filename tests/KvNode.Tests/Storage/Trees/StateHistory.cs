using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Cache;
using KvNode.Storage.State;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Storage.Trees;

/// <summary>Plays a state's journal with random events, and knows what the state must hold.</summary>
internal sealed class StateHistory : IDisposable
{
    private static readonly int[] Partitions = [0, 1, 255];

    private static readonly Key[] Keys =
    [
        .. Enumerable.Range(0, 4_000).Select(i => Key.Of($"ké{i}")).Where(key => Partitions.Contains(key.Partition)),
    ];

    private readonly Random _chance;
    private readonly Func<IEntryTable> _open;
    private readonly SortedDictionary<Key, Entry> _expected = [];
    private readonly List<(long SequenceNr, Entry[] Entries)> _journal = [];
    private IEntryTable _table;
    private IEntryState _state = null!;
    private RowCache _cache = null!;
    private long _last;

    /// <param name="open">Opens what a crash at this moment would leave of the table.</param>
    public StateHistory(int seed, Func<IEntryTable> open)
    {
        (_chance, _open, _table) = (new Random(seed), open, open());
        // Rows from before there was an index.
        using (var writer = _table.OpenWriter())
        {
            Entry[] rows = [.. Keys.Order().Where(_ => _chance.Next(2) == 0).Select(NextEntry)];
            writer.Mark(new FlushCheckpoints(_table).Raised(rows));
            writer.Merge(rows);
            writer.Sync();
        }

        Crash();
    }

    public void Step()
    {
        Action step = _chance.Next(100) switch
        {
            < 3 => Crash,
            < 9 => Flush,
            // RocksDB also flushes by itself, with digests in the queue.
            < 13 => () => (_table as IDirectTable)?.Flush(),
            < 28 => () => Check(buildRows: 8),
            _ => Write,
        };
        step();
    }

    public void Check(int buildRows)
    {
        Assert.Equal(_expected.Values, RocksFolder.ReadAll(_state.Table).Rows);
        using var reader = _table.OpenReader();
        Assert.All(Keys, key => Assert.Equal(_expected.GetValueOrDefault(key), Find(key, reader)));
        if (IndexCheck.IndexOf(_state).Build(buildRows))
            IndexCheck.EqualsScan(_state, Partitions);
    }

    public void Dispose() => _table.Dispose();

    private void Write()
    {
        _journal.Add((++_last, [.. _chance.GetItems(Keys, _chance.Next(20)).Select(NextEntry)]));
        _state.Apply(_journal[^1].Entries, _last);
    }

    /// <summary>A crash may interrupt the trim, so some flushed events stay.</summary>
    private void Flush()
    {
        var trimmed = _state.Flush() - _chance.Next(2) * _chance.Next(10);
        _journal.RemoveAll(@event => @event.SequenceNr <= trimmed);
    }

    private void Crash()
    {
        using (_table)
            _table = _open();
        var marks = new FlushCheckpoints(_table);
        var flush = new TableFlush(_table, marks, Samples.Settings with { FlushBatch = 16 }, () => { });
        _cache = new RowCache(limit: 1 << 20);
        _state = _table is IDirectTable direct
            ? new DirectState(direct, flushBytes: 1 << 20) { Cache = new(limit: 1 << 16) }
            : new BufferedState(_table, limit: 1 << 20, marks, flush, _cache, new RowLoaders([], few: 1))
            {
                // Too small for all keys, so that the buffers and the table answer too.
                Cache = new EntryCache(limit: 1 << 10),
            };
        foreach (var (sequenceNr, entries) in _journal.Where(@event => @event.SequenceNr > _state.Mark.SequenceNr))
            _state.Apply(entries, sequenceNr);
        _state.EndReplay();
    }

    private Entry? Find(Key key, IEntryReader reader)
    {
        if (_state is DirectState direct)
            return direct.Find(key);
        if (_state.TryFind(key, Version.None, out var entry))
            return entry;
        using var request = new RowRequest(_cache, new ReadReplica(key), ActorRefs.Nobody, ActorRefs.Nobody);
        var found = new Entry?[1];
        reader.Find([key], found);
        request.Return(found[0]);
        return found[0];
    }

    /// <summary>After a purge the key's versions begin anew, so older entries follow newer ones.</summary>
    private Entry NextEntry(Key key)
    {
        var held = _expected.GetValueOrDefault(key);
        var newer = new Version((held?.Version.Value ?? 0) + (ulong)_chance.Next(1, 4));
        var entry = _expected[key] = _chance.Next(6) switch
        {
            < 2 when held is not null => Entry.Purge(key, held.Version),
            2 => Entry.Tombstone(key, held is { IsTombstone: false } ? held.Version : newer),
            _ => Entry.Put(key, newer, new byte[_chance.Next(50)]),
        };
        if (entry.IsPurge)
            _expected.Remove(key);
        return entry;
    }
}
