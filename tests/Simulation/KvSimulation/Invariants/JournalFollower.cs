using KvMessages.Replica;
using KvMessages.Wire;
using KvSimulation.Storage;

namespace KvSimulation.Invariants;

/// <summary>Reads the events of a node's journal from the disk as they are committed.</summary>
internal sealed class JournalFollower
{
    private readonly SimulatedFile<PersistedState> _file;
    private readonly bool _syncs;
    private readonly string _journal;
    private long _sequenceNr;
    private long _trimmed;

    /// <summary>Begins at the journal's end. The node must have recovered, so that its journal has a name.</summary>
    /// <param name="syncs">Whether a commit counts only once it is durable.</param>
    public JournalFollower(SimulatedDisk disk, bool isBuffered, bool syncs)
    {
        _file = SimulatedStore.FileOf(disk);
        _syncs = syncs;
        if (isBuffered)
        {
            _journal = $"journal-{SimulatedTable.Name}";
            _sequenceNr = Committed.Events(_journal, 0, long.MaxValue, max: 1) is [var first]
                ? first.SequenceNr - 1
                : Committed.Highest(_journal);
            First = new Dictionary<Key, Entry>(SimulatedTable.FileOf(disk).State.Rows);
        }
        else
        {
            var flushed = SimulatedState.FileOf(disk).State.Content;
            _journal = flushed.Mark.Journal;
            _sequenceNr = flushed.Mark.SequenceNr;
            First = new Dictionary<Key, Entry>(flushed.Rows);
        }

        // A buffered table may be ahead of these events, so their order against it says nothing.
        CatchUp(Replay);
    }

    /// <summary>The rows with which the node has recovered.</summary>
    public Dictionary<Key, Entry> First { get; }

    /// <summary>The entries of the events that are not trimmed.</summary>
    public IEnumerable<Entry> Kept => Committed.Events(_journal, 0, long.MaxValue, long.MaxValue).SelectMany(EntriesOf);

    private PersistedState Committed => _syncs ? _file.Durable : _file.State;

    /// <summary>Whether a process that starts now on this disk must have every commit that was read so far.</summary>
    public bool GoesOn(SimulatedDisk disk, bool syncs) => _syncs && syncs && _file == SimulatedStore.FileOf(disk);

    /// <summary>Call it after each commit, since a later one may trim the event.</summary>
    /// <param name="committed">Gets the entries of the new events, in order.</param>
    public void CatchUp(Action<Entry> committed)
    {
        for (; Committed.Event(_journal, _sequenceNr + 1) is { } stored; _sequenceNr++)
        {
            foreach (var entry in EntriesOf(stored))
                committed(entry);
        }
    }

    /// <summary>Whether events were trimmed since the last call.</summary>
    public bool TakeTrim()
    {
        var former = _trimmed;
        while (_trimmed < Committed.Highest(_journal) && !Committed.HasEvent(_journal, _trimmed + 1))
            _trimmed++;
        return _trimmed > former;
    }

    private static IReadOnlyList<Entry> EntriesOf(StoredEvent stored) =>
        ((EntryGroup)KvSerializer.Read(stored.Payload.Bytes, stored.Payload.Manifest)).Entries;

    private void Replay(Entry entry)
    {
        if (entry.IsPurge)
            First.Remove(entry.Key);
        else if (!entry.IsPromise)
            First[entry.Key] = entry;
    }
}
