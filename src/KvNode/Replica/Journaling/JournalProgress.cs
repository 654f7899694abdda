using KvNode.Storage;
using KvNode.Storage.Journals;

namespace KvNode.Replica.Journaling;

/// <summary>Where the journal ended when the node started, and how far it is durable now. Thread-safe.</summary>
/// <param name="table">The id of the entry table.</param>
/// <param name="found">
/// Gets the journal's end once, before anything is added. An <see cref="EntryTableException"/> fails the start.
/// </param>
internal sealed class JournalProgress(string table, Action<JournalPosition> found)
{
    private readonly Lock _lock = new();
    private (string Journal, long SequenceNr) _committed = ("", 0);
    private (string Journal, long SequenceNr) _synced = ("", 0);
    private int _openings;
    private int _recoveries;
    private bool _isFound;
    private volatile bool _isSealed;

    /// <summary>Raised after <see cref="Durable"/> has changed, on the thread that changed it.</summary>
    public event Action? Advanced;

    /// <summary>No crash takes the journal back before this. Zero until the first sync of this run.</summary>
    public JournalPosition Durable
    {
        get
        {
            lock (_lock)
                return PositionOf(_synced.Journal, _synced.SequenceNr);
        }
    }

    /// <summary>
    /// How many replays of the log have ended. A replay is the only way in which the state changes without the
    /// partitions' knowledge, so a lookup holds for as long as this number does.
    /// </summary>
    public int Recoveries => Volatile.Read(ref _recoveries);

    /// <summary>Whether commits must no longer be acknowledged. Ask after <see cref="Committed"/>.</summary>
    public bool IsSealed => _isSealed;

    /// <returns>A position that no acknowledged write of this run lies beyond, now or later.</returns>
    public JournalPosition Seal()
    {
        lock (_lock)
        {
            _isSealed = true;
            return PositionOf(_committed.Journal, _committed.SequenceNr);
        }
    }

    /// <summary>The log is read anew, and may turn out to have lost its unsynced commits.</summary>
    public void Opening()
    {
        lock (_lock)
            (_committed, _openings) = (_synced, _openings + 1);
    }

    /// <summary>The state has all events of the log.</summary>
    /// <param name="sequenceNr">The last event that the journal or the state has.</param>
    /// <exception cref="EntryTableException">The node must not start with this journal.</exception>
    public void Recovered(string journal, long sequenceNr)
    {
        Interlocked.Increment(ref _recoveries);
        if (_isFound)
            return;
        found(PositionOf(journal, sequenceNr));
        _isFound = true;
    }

    /// <param name="isSynced">Whether the commit would survive a loss of power.</param>
    public void Committed(string journal, long sequenceNr, bool isSynced)
    {
        lock (_lock)
        {
            _committed = (journal, sequenceNr);
            if (isSynced)
                _synced = _committed;
        }

        if (isSynced)
            Advanced?.Invoke();
    }

    /// <summary>Syncs the journal, and counts the commits so far as durable.</summary>
    /// <param name="sync">Returns false if the database may have lost commits before it was synced.</param>
    public void Sync(Func<bool> sync)
    {
        ((string, long) Committed, int Openings) before;
        lock (_lock)
            before = (_committed, _openings);
        if (!sync())
            return;
        lock (_lock)
        {
            if (before.Openings != _openings || _synced == before.Committed)
                return;
            _synced = before.Committed;
        }

        Advanced?.Invoke();
    }

    private JournalPosition PositionOf(string journal, long sequenceNr) =>
        new(JournalName.NumberOf(journal, table), Math.Max(0, sequenceNr));
}
