using KvNode.Logging;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// One ballot of a conditional write: CASPaxos (Rystsov, 2018) with versions as ballots. It counts the promises, and
/// takes their newest entry as its <em>basis</em>. The basis is <em>firm</em> if a majority holds it under one version.
/// If it is firm and the condition is true, the ballot writes the new entry. Otherwise it <em>lifts</em> the basis: it
/// sends that entry again with the ballot as its version, which makes it firm and closes the promises.
/// docs/design/consistency.md has the rules and their reasons.
/// </summary>
/// <param name="condition">Null = the write applies to any value.</param>
/// <param name="attempt">The entry that the request has sent earlier, if that may still take effect.</param>
internal sealed class BallotQuorum(Key key, Acceptors acceptors, Version ballot, Condition? condition, Attempt attempt)
{
    private readonly ReplicaReply?[] _promises = new ReplicaReply?[acceptors.Nodes.Count];
    private readonly ReplicaReply?[] _acceptances = new ReplicaReply?[acceptors.Nodes.Count];
    private Phase _phase;
    private bool _isImpatient;
    private bool _isDeclined;
    private Fate _fate;
    private Entry? _basis;

    /// <summary>A majority holds the basis under one version, which is not below the attempt's tag.</summary>
    private bool _isFirm;

    /// <summary>
    /// The basis has expired during the prepare. It may have been renewed after the promises were made, so it counts as
    /// absent only once a majority has accepted this ballot's entry or lift.
    /// </summary>
    private bool _hasJustExpired;

    /// <summary>A replica was silent or refused this ballot, so another may learn more of the attempt's fate.</summary>
    private bool _mayLearnMore;

    private enum Phase
    {
        Preparing,
        Writing,
        Lifting,
    }

    /// <summary>Whether the new value is made from the basis, as a sum is.</summary>
    public bool UsesBasis { get; init; }

    /// <summary>The time by which expiry is judged, from before the prepare.</summary>
    public long PreparedAt { get; init; }

    /// <summary>Asked when the ballot could write. If not, it lifts, and leaves the write to the next ballot.</summary>
    public Func<bool> MayWrite { get; init; } = static () => true;

    /// <summary>Gives the <see cref="Delay"/> for a basis that is not live, if the condition holds.</summary>
    public Func<Entry?, Unavailable?> DelayFor { get; init; } = static _ => null;

    /// <summary>Why the key does not count as absent yet; null = nothing delays the write.</summary>
    public Unavailable? Delay { get; private set; }

    /// <inheritdoc cref="AmendEntity.Change"/>
    public Func<Entry, Entry>? Amendment { get; init; }

    public Permit Permit { get; set; }

    public Acceptors Acceptors => acceptors;

    public Version Ballot => ballot;

    /// <summary>The entry whose fate the request's next ballot would have to find out.</summary>
    public Attempt Attempt { get; private set; } = attempt;

    /// <summary>
    /// The basis with this ballot as its version, or a tombstone if the key has no row. Null until the ballot lifts.
    /// </summary>
    public Entry? Lifted { get; private set; }

    /// <summary>The basis; null if that is absent, deleted or expired.</summary>
    public Entry? Live { get; private set; }

    public Version? LiveTag => Live?.Tag;

    /// <summary>Whether a majority has taken the written or lifted entry.</summary>
    public bool IsAccepted => acceptors.IsMajority(position => _acceptances[position] is Journaled);

    /// <summary>True when every replica has answered its last request.</summary>
    public bool IsComplete => Array.IndexOf(Answers, null) < 0;

    /// <summary>
    /// How many present owners have accepted the entry. Unless the ballot writes, the number of their promises counts
    /// if it is higher.
    /// </summary>
    public int Acks => Math.Max(
        _phase == Phase.Writing ? 0 : OwnersThat<Promised>(_promises), OwnersThat<Journaled>(_acceptances));

    /// <summary>The positions of the replicas that may lack the written or lifted entry.</summary>
    public IEnumerable<int> Missed => Enumerable.Range(0, acceptors.Owners.From)
        .Where(position => _acceptances[position] is not (Journaled or Superseded));

    private ReplicaReply?[] Answers => _phase == Phase.Preparing ? _promises : _acceptances;

    /// <summary>An intent blocks only a write that depends on the present value. Other writes overwrite it.</summary>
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

    /// <summary>
    /// Call it after <see cref="BallotStep.Write"/> if there turns out to be nothing to write. The ballot then lifts
    /// the basis, as if the condition were false.
    /// </summary>
    public BallotStep Decline()
    {
        _isDeclined = true;
        Attempt = Attempt.None;
        return Lift(_basis);
    }

    /// <summary>Tells a person which replicas have not promised or accepted, and why.</summary>
    /// <param name="silence">The reason to give for a replica that has not answered.</param>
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
        _hasJustExpired = Live is null && basis?.IsLiveAt(PreparedAt) == true;
        _isImpatient = false;
        if (Amendment is not null && Permit == Permit.Pending)
            return BallotStep.AwaitPermit;
        if (Amendment is not null || IsBlocked || Permit == Permit.Withdrawn)
            return Lift(basis);
        Delay = Live is null && ConditionHolds() ? DelayFor(basis) : null;
        if (_isFirm && _fate == Fate.Dead && ConditionHolds() && Delay is null && MayWrite())
            return Permit == Permit.Pending ? BallotStep.AwaitPermit : Write();
        return Lift(basis);
    }

    private BallotStep Write()
    {
        _phase = Phase.Writing;
        Attempt = new Attempt(ballot, IsTraceable: true);
        return BallotStep.Write;
    }

    private BallotStep Lift(Entry? basis)
    {
        _phase = Phase.Lifting;
        Lifted = basis?.Lift(ballot) ?? Entry.Tombstone(key, ballot);
        if (Amendment is not null && Permit == Permit.Granted)
            Lifted = Amendment(Lifted);
        return BallotStep.Lift;
    }

    private BallotStep AfterLift()
    {
        if (Amendment is not null)
            return IsAccepted ? BallotStep.Amended : WithoutMajority();
        if (_fate == Fate.Applied)
            return BallotStep.Applied;
        if ((!_isFirm || _hasJustExpired) && !IsAccepted)
            return WithoutMajority();
        if (_fate == Fate.Leading)
        {
            RarePaths.Note(RarePath.LeadingAttemptApplied);
            return BallotStep.Applied;
        }

        if (_fate == Fate.Undecided)
            return _mayLearnMore ? BallotStep.Conflict : BallotStep.Undecided;
        Attempt = Attempt.None;
        if (IsBlocked)
            return BallotStep.Blocked;
        if (Delay is not null)
            return BallotStep.Delayed;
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
