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
    private bool _isReplaying;
    private bool _isSynced;

    /// <summary>The last event before the gap; null if there is none. See <see cref="HasGap"/>.</summary>
    private long? _gapAfter;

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

    /// <summary>Whether all that the state holds was durable at the last <see cref="Sync"/>.</summary>
    public bool IsSynced
    {
        get
        {
            lock (_lock)
                return _isSynced;
        }
    }

    /// <summary>
    /// Whether the log has lost events that the state holds, and still has earlier ones. A start would replay those
    /// over the state, so no sync makes the state durable: that takes a flush and a trim.
    /// </summary>
    public bool HasGap
    {
        get
        {
            lock (_lock)
                return _gapAfter is not null;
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
        {
            _committed = _synced;
            _openings++;
            _isReplaying = true;
            _isSynced = false;
        }
    }

    /// <summary>The replay has found the log to reach as far as the state.</summary>
    public void Opened()
    {
        lock (_lock)
            _isReplaying = false;
    }

    /// <summary>The log has lost the events after this one, and goes on from there.</summary>
    public void LostAfter(long sequenceNr)
    {
        lock (_lock)
            _gapAfter = sequenceNr;
    }

    /// <summary>The state is flushed up to this event, and the log has deleted all events up to it.</summary>
    public void Trimmed(long sequenceNr)
    {
        lock (_lock)
        {
            if (sequenceNr > _gapAfter)
                _gapAfter = null;
        }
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
            _isSynced = false;
            if (isSynced)
                _synced = _committed;
        }

        if (isSynced)
            Advanced?.Invoke();
    }

    /// <summary>Syncs the journal, and counts the commits so far as durable.</summary>
    /// <param name="sync">Returns false if the database may have lost commits before it was synced.</param>
    /// <returns>Whether all that the state held before the call is durable.</returns>
    public bool Sync(Func<bool> sync)
    {
        ((string, long) Committed, int Openings, bool CoversState) before;
        lock (_lock)
            before = (_committed, _openings, !_isReplaying && _gapAfter is null);
        if (!sync())
            return false;
        lock (_lock)
        {
            if (before.Openings != _openings)
                return false;
            _isSynced = before.CoversState && _committed == before.Committed;
            if (_synced == before.Committed)
                return before.CoversState;
            _synced = before.Committed;
        }

        Advanced?.Invoke();
        return before.CoversState;
    }

    private JournalPosition PositionOf(string journal, long sequenceNr) =>
        new(JournalName.NumberOf(journal, table), Math.Max(0, sequenceNr));
}
