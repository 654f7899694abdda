using KvNode.Storage;
using KvNode.Storage.Journals;
using KvSimulation.Faults;
using KvSimulation.Invariants;

namespace KvSimulation.Storage;

/// <summary>
/// A node's state as it is in RocksDB without a log of its own: what was not flushed is lost with the process, what was
/// flushed is durable, all of it or nothing. After a flush has found no room, it takes no writes until there is some.
/// </summary>
internal sealed class SimulatedState : IDirectTable
{
    public const string Name = "simulated";

    /// <summary>Now and then it flushes by itself, whatever the node has asked for.</summary>
    private const double OwnFlushes = 0.01;

    private const double RowsInMemory = 0.9;

    private readonly SimulatedDisk _disk;
    private readonly TableDisk _access;
    private readonly SimulatedFile<FlushedState> _file;
    private readonly BadRows _badRows;
    private readonly Random _chance;
    private readonly ReplicaChecker? _checker;
    private readonly ReplicaDelays? _delays;
    private StateContent _content;
    private bool _hasFailedToFlush;

    public SimulatedState(SimulatedNode node)
    {
        _disk = node.Disk;
        _access = new TableDisk(_disk);
        _file = FileOf(_disk);
        _badRows = BadRows.Of(_disk);
        _chance = node.Process.Random;
        _checker = node.Attached<ReplicaChecker>();
        _checker?.Table = this;
        _delays = node.Attached<ReplicaDelays>();
        _access.Perform(DiskOperation.Read);
        _content = _file.State.Content;
        if (_content.Mark.Journal.Length == 0)
            BeginJournal();
    }

    /// <summary>A disk is never exchanged.</summary>
    public string Id => Name;

    public string Place => TableDisk.Place;

    public IReadOnlyList<FlushMark> Marks => [];

    public bool CanPurge => true;

    public bool KeepsTags => true;

    public bool KeepsIntents => true;

    public JournalMark Mark => _content.Mark;

    public Version Highest => _content.Highest;

    /// <summary>What a lookup would find now, past the disk's delays and faults.</summary>
    public IReadOnlyDictionary<Key, Entry> Rows => _content.Rows;

    /// <summary>What is flushed, on a disk.</summary>
    public static SimulatedFile<FlushedState> FileOf(SimulatedDisk disk) =>
        disk.Open("state", static () => new FlushedState(), static original => original.Copy());

    public Entry? Find(Key key)
    {
        _badRows.Check(key);
        var entry = _content.Rows.GetValueOrDefault(key);
        // What is not flushed is in memory.
        if (ReferenceEquals(entry, _file.State.Content.Rows.GetValueOrDefault(key)))
            _access.Perform(DiskOperation.Read);
        _delays?.OnLookup(() => !ReferenceEquals(entry, _content.Rows.GetValueOrDefault(key)));
        return entry;
    }

    public bool TryPeek(Key key, out Entry? entry)
    {
        entry = _content.Rows.GetValueOrDefault(key);
        return _chance.NextDouble() < RowsInMemory;
    }

    public void Apply(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        if (_hasFailedToFlush && (_disk.IsFull || _disk.IsNearlyFull))
            throw new EntryTableException($"{Place}: no space left on device (simulated)");
        _delays?.OnApply();
        _content = _content.With(entries, sequenceNr, (entry, row) => _checker?.OnApplied(entry, row));
        _badRows.OnWritten(entries);
        _delays?.OnApply();
        if (_chance.NextDouble() < OwnFlushes)
        {
            _disk.Perform(DiskOperation.Sync, fault =>
            {
                if (fault is null)
                    Save();
            });
        }
    }

    public long Flush()
    {
        _hasFailedToFlush = true;
        _access.Perform(DiskOperation.Write);
        _hasFailedToFlush = false;
        _access.Perform(DiskOperation.Sync);
        Save();
        return Mark.SequenceNr;
    }

    public void BeginJournal()
    {
        var former = _content;
        _content = former with { Mark = new JournalMark(JournalName.After(former.Mark.Journal, Id), 0) };
        try
        {
            Flush();
        }
        catch (EntryTableException)
        {
            _content = former;
            throw;
        }
    }

    public IEntryReader OpenReader() => new StateReader(_badRows, () =>
    {
        _access.Perform(DiskOperation.Read);
        return _content;
    });

    public IEntryWriter OpenWriter() => throw new NotSupportedException("only the journal writes to the state");

    public void Dispose()
    {
        // The file is the disk's.
    }

    private void Save()
    {
        var content = _content;
        _file.Write(flushed => (flushed.Content, flushed.Flushes) = (content, flushed.Flushes + 1));
        _file.Sync();
        Cues.Pass(Plans.CodeSteps.Flush);
    }
}
