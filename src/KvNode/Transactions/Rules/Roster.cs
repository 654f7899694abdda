using KvNode.Requests;

namespace KvNode.Transactions.Rules;

/// <summary>
/// The transactions that a <see cref="TransactionAttempt"/> still serves, and their keys. A transaction drops out with
/// its answer, or without one to join a later group. So one transaction's deadline, or its slow or failing key, spares
/// the rest.
/// </summary>
internal sealed class Roster
{
    /// <summary>
    /// With less time left than this, a failure is explained as a timeout. A step can time out just before the
    /// deadline, since its timeout is rounded down and its timer may fire early.
    /// </summary>
    private static readonly TimeSpan LastMoment = TimeSpan.FromMilliseconds(5);

    private const string BegunLate = "the transaction's deadline had passed when it began";

    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    private readonly IReadOnlyList<QueuedTransaction> _group;
    private readonly IProcedureHost _host;
    private readonly List<QueuedTransaction> _present;
    private readonly Dictionary<Key, TransactionKey> _keys = [];
    private bool _isClosed;

    public Roster(IReadOnlyList<QueuedTransaction> group, IProcedureHost host)
    {
        _group = group;
        _host = host;
        _present = [.. group];
        Until = group.Max(transaction => transaction.Until);
        foreach (var operation in group.SelectMany(transaction => transaction.Operations))
        {
            if (!_keys.TryGetValue(operation.Key, out var key))
                _keys[operation.Key] = key = new TransactionKey(operation.Key, host.Clock);
            key.Users++;
            key.HasCondition |= operation.HasCondition;
        }
    }

    public IReadOnlyList<QueuedTransaction> Transactions => _present;

    /// <summary>Also those of the transactions that have dropped out.</summary>
    public IEnumerable<TransactionKey> AllKeys => _keys.Values;

    public IEnumerable<TransactionKey> Keys => AllKeys.Where(key => key.IsWanted);

    /// <summary>The latest deadline of the group.</summary>
    public TimeSpan Until { get; }

    /// <summary>How long the others wait for one key: enough for two ballots, and more.</summary>
    public TimeSpan MaxDelay => Group.MaxDelay + (4 * _host.RoundTrip);

    /// <summary>What the attempt is doing, in words for a failure's message.</summary>
    public string Doing { get; set; } = "reading the keys";

    /// <summary>The transactions whose writes are in a commit that has been sent.</summary>
    public IReadOnlyCollection<QueuedTransaction> InCommit { get; set; } = [];

    private bool IsShared => _group.Count > 1;

    public TransactionKey this[Key key] => _keys[key];

    /// <summary>Starts a step for each key. The task ends with the last one; a failure stays with its key.</summary>
    public static Task StartAll(IEnumerable<TransactionKey> keys, Func<TransactionKey, Task> step) =>
        Fork.WhenAll(keys.Select(key => key.RunAsync(step)));

    /// <summary>
    /// Runs a step for each of these keys. Afterwards every transaction that is left has finished all its steps. Use
    /// it only before the commit, since the others try again.
    /// </summary>
    public async Task ForEachAsync(Func<TransactionKey, bool> isChosen, Func<TransactionKey, Task> step)
    {
        var all = StartAll(Keys.Where(isChosen), step);
        while (IsShared && !all.IsCompleted && await Task.WhenAny(all, _host.PauseAsync(MaxDelay)) != all)
        {
            if (_present.Count == 0 || _present.Exists(transaction => KeysOf(transaction).All(key => key.IsReady)))
                break;
        }

        if (!IsShared || all.IsCompleted)
            await all;
        foreach (var transaction in _present.FindAll(transaction => !KeysOf(transaction).All(key => key.IsReady)))
        {
            if (FailureOf(transaction) is { } failure)
            {
                Fail(transaction, failure, mayBeCommitted: false);
                continue;
            }

            transaction.Grouping = Grouping.Apart;
            Remove(transaction);
        }
    }

    /// <summary>Judges the transaction by what is known of its keys.</summary>
    /// <returns>Null if nothing speaks against it.</returns>
    public ClientReply? Refusal(QueuedTransaction transaction)
    {
        var bytes = 0L;
        for (var index = 0; index < transaction.Operations.Count; index++)
        {
            var operation = transaction.Operations[index];
            if (_keys[operation.Key] is not { IsKnown: true, Live: var live } key)
                continue;
            if ((OperationRules.Refusal(operation, index, live, _host.Quorum) ?? key.DelayOf(operation)) is { } refusal)
                return refusal;
            bytes += live?.Value.Length ?? 0;
        }

        return bytes > transaction.Request.MaxResultSize ? new ResultsTooLarge(bytes) : null;
    }

    /// <summary>One key is enough to refuse a transaction, so its keys need not be read at the same moment.</summary>
    public void AnswerRefused()
    {
        foreach (var transaction in _present.ToList())
        {
            if (Refusal(transaction) is { } refusal)
                Answer(transaction, refusal);
        }
    }

    /// <summary>A transaction counts only if all its keys are verified. The others start over.</summary>
    public void KeepVerified()
    {
        foreach (var transaction in _present.ToList())
        {
            var changed = KeysOf(transaction).Where(key => !key.IsVerified).ToList();
            if (changed.Count > 0)
                StartOver(transaction, changed);
        }
    }

    /// <summary>Waits until ring time is sure, and refuses the transactions that it shows to have begun late.</summary>
    public async Task KeepTimelyAsync()
    {
        var clock = _host.Clock;
        while (_present.Exists(transaction => clock.MustWait(transaction.Request)))
        {
            if (_host.Now >= Until)
                throw new StepFailedException(new Unavailable(IWriteClock.Unchecked, RetryAfter));
            await _host.PauseAsync(IWriteClock.Recheck);
        }

        foreach (var late in _present.FindAll(HasBegunLate))
            Answer(late, new Unavailable(BegunLate, RetryAfter));
    }

    public void StartAllOver() => _present.ToList().ForEach(transaction => StartOver(transaction, changed: []));

    public void FailAll(StepFailedException failure, bool mayBeCommitted) =>
        _present.ToList().ForEach(transaction => Fail(transaction, failure, mayBeCommitted));

    public void Answer(QueuedTransaction transaction, ClientReply reply)
    {
        Remove(transaction);
        transaction.Answer(reply);
    }

    /// <summary>Answers a transaction of a commit as soon as the steps that settle its own keys have ended.</summary>
    public async Task AnswerOnceSettledAsync(QueuedTransaction transaction, ClientReply reply)
    {
        await Task.WhenAll(KeysOf(transaction).Select(key => key.Step));
        if (transaction.IsAnswered)
            return;
        if (FailureOf(transaction) is { } failure)
            Fail(transaction, failure, mayBeCommitted: true);
        else
            Answer(transaction, reply);
    }

    /// <summary>The attempt no longer serves the transaction. Further calls do nothing.</summary>
    public void Remove(QueuedTransaction transaction)
    {
        if (!_present.Remove(transaction))
            return;
        foreach (var key in KeysOf(transaction))
            key.Users--;
    }

    /// <summary>
    /// Answers the transactions whose deadlines come before <see cref="Until"/>, when the steps time out.
    /// </summary>
    public async Task WatchDeadlinesAsync()
    {
        foreach (var transaction in _group.Where(one => one.Until < Until).OrderBy(one => one.Until))
        {
            if (!transaction.IsAnswered && transaction.Until - _host.Now is var left && left > TimeSpan.Zero)
                await _host.PauseAsync(left);
            if (_isClosed)
                return;
            if (transaction.IsAnswered)
                continue;
            var reason = $"the timeout passed while {Doing}{transaction.History}: "
                + Deadline.Explain(transaction.Request.Timeout);
            var isUnknown = _present.Contains(transaction) && InCommit.Contains(transaction);
            Answer(transaction, new NotEnoughReplicas(_host.Quorum.Ack, 0, _host.Quorum.From, isUnknown, reason));
        }
    }

    /// <summary>From now on the transactions without an answer belong to the queue.</summary>
    public void Close() => _isClosed = true;

    private bool HasBegunLate(QueuedTransaction transaction)
    {
        var age = transaction.Request.Timeout - (transaction.Until - _host.Now);
        return transaction.Request.NotAfter is { } notAfter
            && _host.Clock.LatestTime - (long)age.TotalMilliseconds > notAfter;
    }

    private IEnumerable<TransactionKey> KeysOf(QueuedTransaction transaction) =>
        transaction.Operations.Select(one => _keys[one.Key]);

    private StepFailedException? FailureOf(QueuedTransaction transaction) =>
        KeysOf(transaction).Select(key => key.Failure).FirstOrDefault(failure => failure is not null);

    private void StartOver(QueuedTransaction transaction, IReadOnlyList<TransactionKey> changed)
    {
        transaction.StartOver(changed, _host.UsesTransactions);
        _host.Count(TransactionEvent.Retry);
        Remove(transaction);
    }

    private void Fail(QueuedTransaction transaction, StepFailedException failure, bool mayBeCommitted)
    {
        // The last step had only the rest of the timeout, yet its message blames the replicas. So name the timeout.
        var isLate = transaction.Until - _host.Now < LastMoment;
        var context = (isLate ? "the timeout passed while " : "") + Doing + transaction.History;
        if (mayBeCommitted && InCommit.Contains(transaction))
        {
            var (needed, from) = _host.Quorum;
            var acks = Math.Min(failure.Reply.Acks, needed - 1);
            var reason = $"{context}: {failure.Message}";
            Answer(transaction, new NotEnoughReplicas(needed, acks, from, OutcomeUnknown: true, reason));
        }
        else if (isLate || !IsShared)
        {
            Answer(transaction, failure.NotApplied(context));
        }
        else
        {
            // The cause may be another one's values, writes or deadline. So it tries again apart, and then alone.
            transaction.Grouping = transaction.Grouping == Grouping.Ordinary ? Grouping.Apart : Grouping.Alone;
            Remove(transaction);
        }
    }
}
