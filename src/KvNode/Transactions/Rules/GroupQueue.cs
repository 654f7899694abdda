namespace KvNode.Transactions.Rules;

/// <summary>
/// Forms groups of this node's waiting transactions. Rivals, which share a key that one of them writes, run in one
/// group or in the order of arrival; side by side they would abort each other. A waiting transaction holds no intents.
/// </summary>
internal sealed class GroupQueue(NodeLimits limits)
{
    /// <summary>
    /// While this many groups write, further writers wait, and then share their ballots. A group counts only for its
    /// first <see cref="Group.MaxDelay"/>, so a blocked key or a slow link holds up no others for longer.
    /// </summary>
    private const int MaxWritingGroups = 2;

    private readonly List<QueuedTransaction> _waiting = [];
    private readonly List<Group> _running = [];
    private readonly KeyUses _held = new();

    /// <summary>
    /// The keys that a plain writer was still changing in their last commit. A newcomer that writes one of them takes
    /// it as its pivot at once, since a first attempt without that would be slow and wasted.
    /// </summary>
    private readonly HashSet<Key> _busy = [];

    private long _arrivals;

    public bool HasWaiters => _waiting.Count > 0;

    /// <summary>The transactions that wait or run, less the first of each running group.</summary>
    public int Followers { get; private set; }

    /// <summary>A newcomer never joins a running group, whose reads may be older than its request.</summary>
    /// <returns>False if it has to wait for a running group, so that <see cref="Next"/> has nothing new.</returns>
    public bool Add(QueuedTransaction transaction)
    {
        transaction.Number = _arrivals++;
        transaction.Pivot = transaction.Operations.FirstOrDefault(one => one.Writes && _busy.Contains(one.Key))?.Key;
        _waiting.Add(transaction);
        Followers++;
        return !_held.HasRivalOf(transaction);
    }

    /// <returns>A group that may start now, and holds its keys until it leaves; null = there is none.</returns>
    public Group? Next(TimeSpan now)
    {
        if (!HasWaiters || Gather(now) is not { } group)
            return null;
        _waiting.RemoveAll(group.Transactions.ToHashSet().Contains);
        group.Transactions.ForEach(_held.Add);
        _running.Add(group);
        Followers--;
        return group;
    }

    /// <summary>
    /// Frees the group's keys. Its transactions without an answer wait again, ahead of later arrivals.
    /// </summary>
    public void Leave(Group group)
    {
        _running.Remove(group);
        group.Transactions.ForEach(_held.Remove);
        RememberBusyKey(group);
        var unanswered = group.Transactions.FindAll(transaction => !transaction.IsAnswered);
        Followers += unanswered.Count + 1 - group.Transactions.Count;
        if (unanswered.Count == 0)
            return;
        _waiting.AddRange(unanswered);
        _waiting.Sort((left, right) => left.Number.CompareTo(right.Number));
    }

    /// <summary>Removes the transactions that have waited too long. The caller must answer them.</summary>
    public List<QueuedTransaction> TakeOverdue(TimeSpan now) => Take(transaction => transaction.QueuesUntil <= now);

    /// <summary>
    /// Removes the transactions whose rivals now meet on another node, unless half of their time is gone. No commit has
    /// the writes of a waiting transaction, so it may start afresh anywhere. The caller must forward them.
    /// </summary>
    public List<QueuedTransaction> TakeForwarded(TimeSpan now, Func<TransactionRequest, bool> hasTarget) =>
        Take(transaction => transaction.Forward is not null
            && transaction.Until - now > transaction.Request.Timeout / 2 && hasTarget(transaction.Request));

    private List<QueuedTransaction> Take(Predicate<QueuedTransaction> isChosen)
    {
        var taken = _waiting.FindAll(isChosen);
        if (taken.Count > 0)
            Followers -= _waiting.RemoveAll(taken.ToHashSet().Contains);
        return taken;
    }

    private void RememberBusyKey(Group group)
    {
        _busy.ExceptWith(group.Transactions.Select(transaction => transaction.Pivot).OfType<Key>());
        if (group.BusyKey is not { } key)
            return;
        if (_busy.Count == limits.BusyKeys)
            _busy.Clear();
        _busy.Add(key);
    }

    private Group? Gather(TimeSpan now)
    {
        var isBelowLimit = _running.Count(running => running.CountsAsWriting(now)) < MaxWritingGroups;
        var passedOver = new KeyUses();
        Group? group = null;
        foreach (var transaction in _waiting)
        {
            var isFree = !_held.HasRivalOf(transaction) && !passedOver.HasRivalOf(transaction);
            if (isFree && group is null && (isBelowLimit || !transaction.IsOrdinaryWriter))
                group = new Group(transaction, now, limits.GroupBytes);
            else if (!isFree || group?.TryAdd(transaction) != true)
                passedOver.Add(transaction);
        }

        return group;
    }
}
