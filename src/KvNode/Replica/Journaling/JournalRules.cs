namespace KvNode.Replica.Journaling;

/// <summary>
/// Decides for the <see cref="Journal"/> when writes are accepted, what follows a failure of its log, and when and how
/// far the log is trimmed. <see cref="WriteGroups"/> decides what is committed together.
/// </summary>
/// <param name="flushAfter">The number of committed entries at which the state is flushed.</param>
/// <param name="headStart">The share of that number, 0 to 1, by which the first flush comes early.</param>
/// <param name="commitLimit">The most commits that the log has room for between two flushes.</param>
internal sealed class JournalRules(long flushAfter, double headStart, long commitLimit = long.MaxValue)
{
    /// <summary>A replay's duration depends more on its commits than on their entries.</summary>
    private readonly long _maxCommits = MaxCommitsOf(flushAfter, commitLimit);

    /// <summary>Refused replacements that may yet reach the log. Their keys must not be read meanwhile.</summary>
    private List<JournalRefusal> _unsure = [];

    /// <summary>True while a flush may be under way whose event number is that of a replaced log.</summary>
    private bool _isTrimStale;

    private long _unflushed = (long)(flushAfter * headStart);
    private long _commits = (long)(MaxCommitsOf(flushAfter, commitLimit) * headStart);
    private string? _failure;

    public JournalStage Stage { get; private set; } = JournalStage.Opening;

    /// <summary>Why writes are refused; null while they are accepted.</summary>
    public string? Refusal => Stage switch
    {
        JournalStage.Open or JournalStage.Reopened => null,
        JournalStage.Opening => "the journal is being opened",
        _ => _failure,
    };

    /// <summary>The log has replayed its events into the state.</summary>
    public void OnRecovered() => Stage = _failure is null ? JournalStage.Open : JournalStage.Reopened;

    /// <summary>
    /// Call it when the log has written its first event. A replay is not enough: it misses a commit that still waits
    /// in the database. Only an event with that commit's number rules it out.
    /// </summary>
    /// <returns>The refusals that were held back: each of their entries is now in the state or lost for good.</returns>
    public List<JournalRefusal> TakeSettled()
    {
        var settled = _unsure;
        _unsure = [];
        return settled;
    }

    /// <summary>The log has written its first event.</summary>
    /// <returns>Whether that ends an outage.</returns>
    public bool OnWritten()
    {
        if (Stage != JournalStage.Reopened)
            return false;
        Stage = JournalStage.Open;
        return true;
    }

    /// <summary>A new log has taken the place of a truncated one, and numbers its events from the start.</summary>
    public void OnReplaced() => _isTrimStale = true;

    /// <param name="isNodeStarting">Whether the node still waits for the first recovery.</param>
    /// <param name="isStateStopped">Whether the state refuses all writes until the node restarts.</param>
    public void OnFailed(string cause, bool isNodeStarting, bool isStateStopped)
    {
        _failure = $"the journal has failed: {cause}";
        Stage = isNodeStarting ? JournalStage.Unreadable
            : isStateStopped ? JournalStage.Stopped
            : JournalStage.Reopening;
    }

    /// <summary>Gives up on accepted writes, which may have reached the log.</summary>
    /// <returns>The refusals to send now. Those of replacements wait for <see cref="TakeSettled"/>.</returns>
    public List<JournalRefusal> Abandon(List<JournalWrite> writes, string reason)
    {
        var refusals = writes.ConvertAll(write => new JournalRefusal(write, reason));
        _unsure.AddRange(refusals.Where(refusal => refusal.Write.IsReplacement));
        return refusals.FindAll(refusal => !refusal.Write.IsReplacement);
    }

    /// <summary>Counts committed or replayed entries, which the next start would have to replay.</summary>
    /// <param name="stateWantsFlush">Whether the state has gathered enough bytes, whatever their number.</param>
    /// <returns>Whether to flush the state now.</returns>
    public bool OnApplied(long entries, bool stateWantsFlush)
    {
        _unflushed += entries;
        _commits++;
        if (_unflushed < flushAfter && _commits < _maxCommits && !stateWantsFlush)
            return false;
        _unflushed = 0;
        _commits = 0;
        return true;
    }

    /// <summary>
    /// The state holds the events up to this one durably. Only the log has the open promises, so the trim stops before
    /// them. They are journaled again, and the next trim takes their old events.
    /// </summary>
    /// <param name="pending">Not committed yet. Repeated behind the entry that closes it, a promise would be open
    /// again.</param>
    /// <returns>Null if the trim is left to the next flush.</returns>
    public TrimPlan? OnFlushed(long sequenceNr, IEnumerable<OpenPromise> promises, IEnumerable<Entry> pending)
    {
        if (Refusal is not null || _isTrimStale)
        {
            _isTrimStale = false;
            return null;
        }

        var kept = promises.Where(promise => promise.SequenceNr <= sequenceNr).ToList();
        if (kept.Count == 0)
            return new TrimPlan(sequenceNr, []);
        var coming = pending.ToLookup(entry => entry.Key, entry => entry.Version);
        var staying = kept.Where(promise => coming[promise.Key].All(version => version < promise.Ballot));
        return new TrimPlan(
            kept.Min(promise => promise.SequenceNr) - 1,
            [.. staying.Select(promise => Entry.Promise(promise.Key, promise.Ballot))]);
    }

    private static long MaxCommitsOf(long flushAfter, long limit) => Math.Min(limit, Math.Max(50_000, flushAfter / 4));
}

internal enum JournalStage
{
    /// <summary>The first log is replaying its events.</summary>
    Opening,

    Open,

    /// <summary>The log has failed. After a pause, a new one replays its events.</summary>
    Reopening,

    /// <summary>Writes are accepted again, but none has succeeded yet: a full disk can still be read.</summary>
    Reopened,

    /// <summary>The first recovery has failed, so the node does not start.</summary>
    Unreadable,

    /// <summary>The state has failed for good, so the node stops.</summary>
    Stopped,
}

/// <param name="UpTo">The last event to delete.</param>
/// <param name="Promises">To be journaled again.</param>
internal sealed record TrimPlan(long UpTo, IReadOnlyList<Entry> Promises);
