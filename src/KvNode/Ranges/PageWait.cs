namespace KvNode.Ranges;

/// <summary>
/// Decides which nodes a round of a range waits for. A node that is overdue by more than its allowance is left behind
/// if the others have enough replicas of every partition, and is recalled when they no longer do. So each key is merged
/// from enough replicas, though not always from the same ones. Times are monotonic.
/// </summary>
/// <param name="sources">The number of nodes.</param>
/// <param name="grace">The least time by which a node may be later than the others; null = any time.</param>
/// <param name="areEnough">Whether the nodes that meet a condition have enough replicas of every partition.</param>
internal sealed class PageWait(int sources, TimeSpan? grace, Func<Func<int, bool>, bool> areEnough)
{
    private readonly State[] _states = new State[sources];
    private readonly TimeSpan[] _askedAt = new TimeSpan[sources];
    private readonly TimeSpan[] _allowances = new TimeSpan[sources];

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

    /// <summary>The nodes that have failed, or are left behind.</summary>
    public int[] LeftOut => Where(static state => state is State.Behind or State.Failed);

    /// <summary>
    /// How long a page may take before it is overdue: twice the time of the slowest other node. That node's last page
    /// may be of an earlier round, since a round asks only the nodes that run low.
    /// </summary>
    private TimeSpan? PageTime
    {
        get
        {
            var usual = _took.Where((_, source) => IsMerged(source)).DefaultIfEmpty().Max();
            return usual + (usual > grace ? usual : grace);
        }
    }

    private TimeSpan? Due => _began + PageTime;

    /// <summary>When all nodes that are asked have used up their allowances.</summary>
    private TimeSpan? GiveUpAt => PageTime + Where(static state => state == State.Asked)
        .Max(source => (TimeSpan?)(_askedAt[source] + _allowances[source]));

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

    /// <param name="allowance">How long the node is still waited for once its page is overdue.</param>
    public void Ask(int source, TimeSpan now, TimeSpan allowance)
    {
        _states[source] = _states[source] == State.Behind ? State.Recalled : State.Asked;
        _askedAt[source] = now;
        _allowances[source] = allowance;
    }

    /// <summary>How long an awaited node's page is overdue. Too few others are no measure, so then it is not.</summary>
    public TimeSpan Overdue(int source, TimeSpan now) =>
        now - _askedAt[source] - PageTime is { Ticks: > 0 } overdue && areEnough(IsMerged) ? overdue : TimeSpan.Zero;

    /// <summary>When to decide again if no node answers; null = time alone changes nothing.</summary>
    public TimeSpan? NextDecision(TimeSpan now) => now < Due ? Due : now < GiveUpAt ? GiveUpAt : null;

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
        if ((now >= GiveUpAt || !_states.Contains(State.Asked)) && areEnough(IsMerged))
            return Step.GoOn;
        return now >= Due && canRecall && !areEnough(IsMerged) ? Step.Recall : Step.Wait;
    }

    private bool IsMerged(int source) => _states[source] == State.Merged;

    private int[] Where(Func<State, bool> holds) =>
        [.. Enumerable.Range(0, sources).Where(source => holds(_states[source]))];
}
