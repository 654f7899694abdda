using KvMessages.Peer;
using KvNode.Logging;
using KvNode.Peers;
using KvNode.Replica.Journaling;

namespace KvNode.History;

/// <summary>
/// Holds the <see cref="FolderHistory"/> of a running node, and exchanges progress with the peers. Each report
/// overwrites what the peer remembers of this node, and with it any evidence of a rollback. So this node reports to a
/// peer only after it has checked what that peer remembers.
/// </summary>
/// <param name="history">The history, to which the present run has been added.</param>
/// <param name="ring">The node's current ring.</param>
/// <param name="self">The node's ordinal.</param>
/// <param name="onRollback">
/// Is called with the reason when a peer reveals a rollback, on the thread that calls <see cref="Hear"/>.
/// </param>
internal sealed class RollbackDetector(
    FolderHistory history, JournalProgress journal, Func<RingState> ring, int self, Action<string> onRollback)
        : IRollbackDetector
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _heard = new(StringComparer.OrdinalIgnoreCase);
    private FolderHistory _history = history;
    private long _lostIncarnation;
    private bool _isRunSaved;

    public event Action? Advanced
    {
        add
        {
            journal.Advanced += value;
            RunSaved += value;
        }

        remove
        {
            journal.Advanced -= value;
            RunSaved -= value;
        }
    }

    private event Action? RunSaved;

    /// <summary>The runs and the peers as they are now.</summary>
    public FolderHistory History
    {
        get
        {
            lock (_lock)
                return _history = _history.Reach(journal.Durable);
        }
    }

    /// <summary>Whether a peer has seen later data of this node, and this ring does not show the loss yet.</summary>
    public bool HasUndeclaredLossIn(RingState state) =>
        Volatile.Read(ref _lostIncarnation) is var lost and not 0 && lost == IncarnationOf(state, self);

    /// <summary>
    /// Call it when the history with the present run is on disk. Peers must not hear of the run earlier: after a crash,
    /// the next start would not know that run, and would take their report for a rollback.
    /// </summary>
    public void OnRunSaved()
    {
        lock (_lock)
            _isRunSaved = true;
        RunSaved?.Invoke();
    }

    public FolderProgress? OwnFor(string node)
    {
        var state = ring();
        lock (_lock)
        {
            if (!_isRunSaved || !_heard.Contains(node) || HasUndeclaredLossIn(state))
                return null;
            var (began, reached) = History.Runs[^1];
            return new FolderProgress(IncarnationOf(state, self), began, reached.Journal, reached.Event);
        }
    }

    public FolderProgress? SeenOf(string node)
    {
        lock (_lock)
            return _history.Peers.GetValueOrDefault(node);
    }

    public void Hear(string node, FolderProgress? own, FolderProgress? seen)
    {
        var state = ring();
        lock (_lock)
        {
            if (seen is not null && seen.Incarnation == IncarnationOf(state, self) && !HasUndeclaredLossIn(state))
                Check(node, seen);
            _heard.Add(node);
            // Ignore the progress of an incarnation that the ring does not list. It belongs to a lost folder or to
            // another ring, or this node has not heard of it yet.
            if (own is not null && state.Nodes.Any(one => one.Address == node && one.Incarnation == own.Incarnation))
                Remember(node, own);
        }
    }

    public bool HasHeard(string node)
    {
        lock (_lock)
            return _heard.Contains(node);
    }

    private static long IncarnationOf(RingState state, int ordinal) =>
        state.Nodes.FirstOrDefault(node => node.Ordinal == ordinal)?.Incarnation ?? 0;

    private static JournalPosition PositionOf(FolderProgress progress) => new(progress.Journal, progress.Event);

    private void Check(string node, FolderProgress seen)
    {
        if (StartGuard.FindLoss(new RollbackFacts(History, node, seen.Run, PositionOf(seen))) is not { } loss)
            return;
        Volatile.Write(ref _lostIncarnation, seen.Incarnation);
        RarePaths.Note(RarePath.RollbackRevealed);
        onRollback(loss.Reason);
    }

    private void Remember(string node, FolderProgress progress)
    {
        var isStale = _history.Peers.GetValueOrDefault(node) is { } known
            && (known.Incarnation, known.Run) == (progress.Incarnation, progress.Run)
            && !PositionOf(known).IsBefore(PositionOf(progress));
        if (!isStale)
            _history = _history with { Peers = _history.Peers.SetItem(node, progress) };
    }
}
