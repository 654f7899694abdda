using KvNode.Requests;

namespace KvNode.Transactions.Rules;

/// <summary>
/// The members that a <see cref="TransactionAttempt"/> still serves, and their keys. A member drops out with its
/// answer, or without one to join a later group. So one member's deadline, or its slow or failing key, spares the rest.
/// </summary>
internal sealed class Roster
{
    /// <summary>
    /// With less time left than this, a failure is explained as a timeout. A step can time out just before the
    /// deadline, since its timeout is rounded down and its timer may fire early.
    /// </summary>
    private static readonly TimeSpan LastMoment = TimeSpan.FromMilliseconds(5);

    private readonly IReadOnlyList<Member> _group;
    private readonly IProcedureHost _host;
    private readonly List<Member> _present;
    private readonly Dictionary<Key, TransactionKey> _keys = [];
    private bool _isClosed;

    public Roster(IReadOnlyList<Member> group, IProcedureHost host)
    {
        (_group, _host, _present) = (group, host, [.. group]);
        Until = group.Max(member => member.Until);
        foreach (var operation in group.SelectMany(member => member.Operations))
        {
            if (!_keys.TryGetValue(operation.Key, out var key))
                _keys[operation.Key] = key = new TransactionKey(operation.Key, host.Clock);
            key.Users++;
            key.HasCondition |= operation.HasCondition;
        }
    }

    public IReadOnlyList<Member> Members => _present;

    /// <summary>Also those of the members that have dropped out.</summary>
    public IEnumerable<TransactionKey> AllKeys => _keys.Values;

    public IEnumerable<TransactionKey> Keys => AllKeys.Where(key => key.IsWanted);

    /// <summary>The latest deadline of the group.</summary>
    public TimeSpan Until { get; }

    /// <summary>How long the others wait for one key: enough for two ballots, and more.</summary>
    public TimeSpan Patience => Group.Patience + (4 * _host.RoundTrip);

    /// <summary>What the attempt is doing, in words for a failure's message.</summary>
    public string Doing { get; set; } = "reading the keys";

    /// <summary>The members whose writes are in a commit that has been sent.</summary>
    public IReadOnlyCollection<Member> InCommit { get; set; } = [];

    private bool IsShared => _group.Count > 1;

    public TransactionKey this[Key key] => _keys[key];

    /// <summary>Starts a step for each key. The task ends with the last one; a failure stays with its key.</summary>
    public static Task StartAll(IEnumerable<TransactionKey> keys, Func<TransactionKey, Task> step) =>
        Fork.WhenAll(keys.Select(key => key.RunAsync(step)));

    /// <summary>
    /// Runs a step for each of these keys. Afterwards every member that is left has all its steps behind it. Use it
    /// only before the commit, since the others try again.
    /// </summary>
    public async Task ForEachAsync(Func<TransactionKey, bool> isChosen, Func<TransactionKey, Task> step)
    {
        var all = StartAll(Keys.Where(isChosen), step);
        while (IsShared && !all.IsCompleted && await Task.WhenAny(all, _host.PauseAsync(Patience)) != all)
        {
            if (_present.Count == 0 || _present.Exists(member => KeysOf(member).All(key => key.IsReady)))
                break;
        }

        if (!IsShared || all.IsCompleted)
            await all;
        foreach (var member in _present.FindAll(member => !KeysOf(member).All(key => key.IsReady)))
        {
            if (FailureOf(member) is { } failure)
            {
                Fail(member, failure, mayBeCommitted: false);
                continue;
            }

            member.IsApart = true;
            Remove(member);
        }
    }

    /// <summary>Judges the member by what is known of its keys.</summary>
    /// <returns>Null if nothing speaks against it.</returns>
    public ClientReply? Refusal(Member member)
    {
        var bytes = 0L;
        for (var index = 0; index < member.Operations.Count; index++)
        {
            var operation = member.Operations[index];
            if (_keys[operation.Key] is not { IsKnown: true, Live: var live })
                continue;
            if (Verdicts.Refusal(operation, index, live, _host.Quorum) is { } refusal)
                return refusal;
            bytes += live?.Value.Length ?? 0;
        }

        return bytes > member.Request.MaxResultSize ? new ResultsTooLarge(bytes) : null;
    }

    /// <summary>One key is enough to refuse a member, so its keys need not be read at the same moment.</summary>
    public void AnswerRefused()
    {
        foreach (var member in _present.ToList())
        {
            if (Refusal(member) is { } refusal)
                Answer(member, refusal);
        }
    }

    /// <summary>A member counts only if all its keys are verified. The others start over.</summary>
    public void KeepVerified()
    {
        foreach (var member in _present.ToList())
        {
            var changed = KeysOf(member).Where(key => !key.IsVerified).ToList();
            if (changed.Count > 0)
                StartOver(member, changed);
        }
    }

    public void StartAllOver() => _present.ToList().ForEach(member => StartOver(member, changed: []));

    public void FailAll(StepFailedException failure, bool mayBeCommitted) =>
        _present.ToList().ForEach(member => Fail(member, failure, mayBeCommitted));

    public void Answer(Member member, ClientReply reply)
    {
        Remove(member);
        member.Answer(reply);
    }

    /// <summary>Answers a member of a commit as soon as the steps that settle its own keys have ended.</summary>
    public async Task AnswerOnceSettledAsync(Member member, ClientReply reply)
    {
        await Task.WhenAll(KeysOf(member).Select(key => key.Step));
        if (member.IsAnswered)
            return;
        if (FailureOf(member) is { } failure)
            Fail(member, failure, mayBeCommitted: true);
        else
            Answer(member, reply);
    }

    /// <summary>The attempt no longer serves the member. Further calls do nothing.</summary>
    public void Remove(Member member)
    {
        if (!_present.Remove(member))
            return;
        foreach (var key in KeysOf(member))
            key.Users--;
    }

    /// <summary>Answers the members whose deadlines come before <see cref="Until"/>, when the steps time out.</summary>
    public async Task WatchDeadlinesAsync()
    {
        foreach (var member in _group.Where(member => member.Until < Until).OrderBy(member => member.Until))
        {
            if (!member.IsAnswered && member.Until - _host.Now is var left && left > TimeSpan.Zero)
                await _host.PauseAsync(left);
            if (_isClosed)
                return;
            if (member.IsAnswered)
                continue;
            var reason =
                $"the timeout passed while {Doing}{member.History}: {Deadline.Explain(member.Request.Timeout)}";
            var isUnknown = _present.Contains(member) && InCommit.Contains(member);
            Answer(member, new NotEnoughReplicas(_host.Quorum.Ack, 0, _host.Quorum.From, isUnknown, reason));
        }
    }

    /// <summary>From now on the members without an answer belong to the queue.</summary>
    public void Close() => _isClosed = true;

    private IEnumerable<TransactionKey> KeysOf(Member member) => member.Operations.Select(one => _keys[one.Key]);

    private StepFailedException? FailureOf(Member member) =>
        KeysOf(member).Select(key => key.Failure).FirstOrDefault(failure => failure is not null);

    private void StartOver(Member member, IReadOnlyList<TransactionKey> changed)
    {
        member.StartOver(changed, _host.AllowsIntents);
        _host.Count(TransactionEvent.Retry);
        Remove(member);
    }

    private void Fail(Member member, StepFailedException failure, bool mayBeCommitted)
    {
        // The last step had only the rest of the timeout, yet its message blames the replicas. So name the timeout.
        var isLate = member.Until - _host.Now < LastMoment;
        var context = (isLate ? "the timeout passed while " : "") + Doing + member.History;
        if (mayBeCommitted && InCommit.Contains(member))
        {
            var (needed, from) = _host.Quorum;
            var (acks, reason) = (Math.Min(failure.Reply.Acks, needed - 1), $"{context}: {failure.Message}");
            Answer(member, new NotEnoughReplicas(needed, acks, from, OutcomeUnknown: true, reason));
        }
        else if (isLate || !IsShared)
        {
            Answer(member, failure.NotApplied(context));
        }
        else
        {
            // The cause may be another member's values, writes or deadline. So it tries again apart, and then alone.
            (member.IsAlone, member.IsApart) = (member.IsApart, true);
            Remove(member);
        }
    }
}
