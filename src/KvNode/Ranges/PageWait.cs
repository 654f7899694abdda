namespace KvNode.Ranges;

/// <summary>
/// Decides which nodes a round of a range waits for. A slow node is left behind if the others have enough replicas of
/// every partition, and is recalled when they no longer do. So each key is merged from enough replicas, though not
/// always from the same ones. Times are monotonic.
/// </summary>
/// <param name="sources">The number of nodes.</param>
/// <param name="grace">The least time by which a node may be later than the others; null = any time.</param>
/// <param name="areEnough">Whether the nodes that meet a condition have enough replicas of every partition.</param>
internal sealed class PageWait(int sources, TimeSpan? grace, Func<Func<int, bool>, bool> areEnough)
{
    private readonly State[] _states = new State[sources];
    private readonly TimeSpan[] _askedAt = new TimeSpan[sources];

    /// <summary>How long each node took for its last page.</summary>
    private readonly TimeSpan[] _took = new TimeSpan[sources];

    private TimeSpan _began;

    public enum Step
    {
        Wait,

        /// <summary>The round is over. Nodes that are still <see cref="Awaited"/> are to be left behind.</summary>
        GoOn,

        /// <summary>The nodes that are <see cref="Behind"/> are to be asked again.</summary>
        Recall,
    }

    private enum State
    {
        Merged,
        Asked,

        /// <summary>Asked after it was left behind. It is waited for only while it is needed.</summary>
        Recalled,
        Behind,
        Failed,
    }

    /// <summary>How many nodes take part in the merge.</summary>
    public int Merged => _states.Count(static state => state == State.Merged);

    public bool IsOpen => Array.Exists(_states, static state => state is State.Asked or State.Recalled);

    public int[] Awaited => Where(static state => state is State.Asked or State.Recalled);

    public int[] Behind => Where(static state => state == State.Behind);

    /// <summary>
    /// When the awaited nodes count as slow: at twice the time of the slowest other node. That node's last page may be
    /// of an earlier round, since a round asks only the nodes that run low.
    /// </summary>
    public TimeSpan? Due
    {
        get
        {
            var usual = _took.Where((_, source) => IsMerged(source)).DefaultIfEmpty().Max();
            return _began + usual + (usual > grace ? usual : grace);
        }
    }

    /// <summary>Leaves the nodes behind before the first round, if the others are enough.</summary>
    /// <returns>Those that it has left behind.</returns>
    public int[] StartWithout(Func<int, bool> isSlow)
    {
        int[] slow = [.. Enumerable.Range(0, sources).Where(isSlow)];
        if (slow.Length > 0 && grace is not null && areEnough(source => !slow.Contains(source)))
            Array.ForEach(slow, LeaveBehind);
        return Behind;
    }

    public void BeginRound(TimeSpan now) => _began = now;

    public void Ask(int source, TimeSpan now) => (_states[source], _askedAt[source]) =
        (_states[source] == State.Behind ? State.Recalled : State.Asked, now);

    public void Answer(int source, TimeSpan now) =>
        (_states[source], _took[source]) = (State.Merged, now - _askedAt[source]);

    public void Fail(int source) => _states[source] = State.Failed;

    public void LeaveBehind(int source) => _states[source] = State.Behind;

    public bool IsRecalled(int source) => _states[source] == State.Recalled;

    /// <summary>Assumes that the nodes that have not failed are enough.</summary>
    public Step Decide(TimeSpan now)
    {
        var canRecall = _states.Contains(State.Behind);
        if (!IsOpen)
            return canRecall && !areEnough(IsMerged) ? Step.Recall : Step.GoOn;
        var isDue = now >= Due;
        if ((isDue || !_states.Contains(State.Asked)) && areEnough(IsMerged))
            return Step.GoOn;
        return isDue && canRecall ? Step.Recall : Step.Wait;
    }

    private bool IsMerged(int source) => _states[source] == State.Merged;

    private int[] Where(Func<State, bool> holds) =>
        [.. Enumerable.Range(0, sources).Where(source => holds(_states[source]))];
}
