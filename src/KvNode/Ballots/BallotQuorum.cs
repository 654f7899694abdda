using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// One ballot of a conditional write: CASPaxos (Rystsov, 2018) with versions as ballots. It counts the promises, and
/// takes their newest entry as its <em>basis</em>. If a majority holds that and the condition is true, it writes the
/// new entry. Otherwise it lifts the basis to the ballot, which makes it firm and closes the promises.
/// docs/design/consistency.md has the rules and their reasons.
/// </summary>
/// <param name="condition">Null = the write applies to any value.</param>
/// <param name="attempt">What the request's earlier ballots have left open.</param>
internal sealed class BallotQuorum(Key key, Acceptors acceptors, Version ballot, Condition? condition, Attempt attempt)
{
    private readonly ReplicaReply?[] _promises = new ReplicaReply?[acceptors.Nodes.Count];
    private readonly ReplicaReply?[] _acceptances = new ReplicaReply?[acceptors.Nodes.Count];
    private Phase _phase;
    private bool _isImpatient;
    private bool _isDeclined;
    private Fate _fate;
    private Entry? _basis;

    /// <summary>A majority holds the basis under one version, and the attempt cannot outrank that.</summary>
    private bool _isFirm;

    /// <summary>Whether the fate was judged without a replica that a further ballot may hear.</summary>
    private bool _mayLearnMore;

    private enum Phase
    {
        Preparing,
        Writing,
        Lifting,
    }

    /// <summary>Whether the new value is made from the basis, as a sum is.</summary>
    public bool UsesBasis { get; init; }

    /// <inheritdoc cref="AmendEntity.Change"/>
    public Func<Entry, Entry>? Amendment { get; init; }

    public Acceptors Acceptors => acceptors;

    public Version Ballot => ballot;

    /// <summary>What the next ballot has to know.</summary>
    public Attempt Attempt { get; private set; } = attempt;

    /// <summary>The basis under this ballot. A key without a row gets a tombstone.</summary>
    public Entry? Lifted { get; private set; }

    /// <summary>The basis; null if that is absent, deleted or expired.</summary>
    public Entry? Live { get; private set; }

    public Version? LiveTag => Live?.Tag;

    /// <summary>Whether a majority has taken the written or lifted entry.</summary>
    public bool IsAccepted => acceptors.IsMajority(position => _acceptances[position] is Journaled);

    /// <summary>True when every replica has answered its last request.</summary>
    public bool IsComplete => Array.IndexOf(Answers, null) < 0;

    /// <summary>The present owners that have done their part in the step that decided.</summary>
    public int Acks => Math.Max(
        _phase == Phase.Writing ? 0 : OwnersThat<Promised>(_promises), OwnersThat<Journaled>(_acceptances));

    /// <summary>The positions of the replicas that may lack the written or lifted entry.</summary>
    public IEnumerable<int> Missed => Enumerable.Range(0, acceptors.Owners.From)
        .Where(position => _acceptances[position] is not (Journaled or Superseded));

    private ReplicaReply?[] Answers => _phase == Phase.Preparing ? _promises : _acceptances;

    /// <summary>A write that does not look at its basis simply overwrites an intent.</summary>
    private bool IsBlocked => _basis?.Intent is not null && (condition is not null || UsesBasis);

    /// <summary>Counts an answer to the prepare. A repeated answer counts once.</summary>
    public void AddPromise(int position, ReplicaReply answer) => _promises[position] ??= answer;

    /// <summary>Counts an answer to the write or the lift.</summary>
    public void AddAcceptance(int position, ReplicaReply answer) => _acceptances[position] ??= answer;

    /// <summary>The wait after <see cref="BallotStep.WaitBriefly"/> is over.</summary>
    public void LosePatience() => _isImpatient = true;

    /// <summary>After <see cref="BallotStep.Write"/> and <see cref="BallotStep.Lift"/>, call it again.</summary>
    /// <param name="now">The time by which expiry is judged, in milliseconds since the Unix epoch.</param>
    public BallotStep Next(long now) => _phase switch
    {
        Phase.Preparing => AfterPrepare(now),
        Phase.Writing => IsAccepted ? BallotStep.Applied : WithoutMajority(),
        _ => AfterLift(),
    };

    /// <summary>Answers <see cref="BallotStep.Write"/> with nothing to write, as if the condition were false.</summary>
    public BallotStep Decline()
    {
        (_isDeclined, Attempt) = (true, Attempt.None);
        return Lift(_basis);
    }

    /// <summary>Why the replicas that have not done their part have not, for a person.</summary>
    /// <param name="silence">Is said of those that have not answered.</param>
    public string Explain(string silence) => string.Join("; ", Answers
        .Select((answer, position) => (Node: acceptors.Nodes[position].Address, Reason: answer switch
        {
            null => silence,
            ReplicaFailed failed => failed.Reason,
            NotAsked notAsked => notAsked.Reason,
            Superseded newer => $"holds or has promised the newer version {newer.Version}",
            _ => null,
        }))
        .Where(one => one.Reason is not null).Select(one => $"{one.Node}: {one.Reason}"));

    private BallotStep AfterPrepare(long now)
    {
        if (!acceptors.IsMajority(position => _promises[position] is Promised))
            return WithoutMajority();
        var basis = _basis = _promises.OfType<Promised>().Select(promise => promise.Entry).Aggregate(Entry.Merge);
        _fate = Attempt.Judge(basis, [.. _promises.Take(acceptors.Owners.From).Select(answer => answer as Promised)]);
        if (_fate == Fate.Undecided && !IsComplete && !_isImpatient)
            return BallotStep.WaitBriefly;

        var version = basis?.Version ?? Version.None;
        _isFirm = version >= Attempt.Tag && acceptors.IsMajority(
            position => _promises[position] is Promised promise && (promise.Entry?.Version ?? Version.None) == version);
        _mayLearnMore = Array.Exists(_promises, answer => answer is null or Superseded);
        Live = basis?.IsLiveAt(now) == true ? basis : null;
        _isImpatient = false;
        if (Amendment is not null || IsBlocked)
            return Lift(basis);
        if (_isFirm && _fate == Fate.Dead && ConditionHolds())
        {
            (_phase, Attempt) = (Phase.Writing, new Attempt(ballot, IsTraceable: true));
            return BallotStep.Write;
        }

        return Lift(basis);
    }

    private BallotStep Lift(Entry? basis)
    {
        (_phase, Lifted) = (Phase.Lifting, basis?.Lift(ballot) ?? Entry.Tombstone(key, ballot));
        Lifted = Amendment?.Invoke(Lifted) ?? Lifted;
        return BallotStep.Lift;
    }

    private BallotStep AfterLift()
    {
        if (Amendment is not null)
            return IsAccepted ? BallotStep.Amended : WithoutMajority();
        if (_fate == Fate.Applied)
            return BallotStep.Applied;
        if (!_isFirm && !IsAccepted)
            return WithoutMajority();
        if (_fate == Fate.Leading)
            return BallotStep.Applied;
        if (_fate == Fate.Undecided)
            return _mayLearnMore ? BallotStep.Conflict : BallotStep.Undecided;
        Attempt = Attempt.None;
        if (IsBlocked)
            return BallotStep.Blocked;
        return ConditionHolds() ? BallotStep.Continue : BallotStep.Refused;
    }

    private BallotStep WithoutMajority()
    {
        var answers = Answers;
        if (!acceptors.IsMajority(position => answers[position] is not (ReplicaFailed or NotAsked)))
            return BallotStep.Failed;
        if (!acceptors.IsMajority(position => answers[position] is null or Promised or Journaled))
            return BallotStep.Conflict;
        if (!Array.Exists(answers, answer => answer is Superseded))
            return BallotStep.Wait;
        return _isImpatient ? BallotStep.Conflict : BallotStep.WaitBriefly;
    }

    private bool ConditionHolds() => !_isDeclined && condition?.Holds(LiveTag) != false;

    private int OwnersThat<TAnswer>(ReplicaReply?[] answers) =>
        answers.Take(acceptors.Owners.From).Count(answer => answer is TAnswer);
}
