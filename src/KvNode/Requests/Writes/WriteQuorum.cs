namespace KvNode.Requests;

/// <summary>
/// Counts the answers to one write. Immutable: <see cref="Add"/> returns a changed copy. Answers are keyed by the
/// replica's position in the preference list, so a repeated answer counts once. Restamping the write begins a new
/// round, which ignores answers to earlier rounds.
/// <para>When <c>ack</c> is a majority M of n, quorum reads return a write under one version only, even if it was sent
/// under several. A read returns a version only when M replicas have contributed, by showing it to a read or taking it
/// from one (<see cref="ReadQuorum"/>). So a version is dead for good once n - M + 1 replicas hold something newer and
/// never contributed to it ("clean"), or when no replica has taken it. Only then is the entry restamped. If one more
/// clean replica is needed, a replica that journaled the entry but never showed it becomes clean by replacing the
/// version itself. If that fails too, the outcome is unknown: the write has one version, which may surface.</para>
/// <para>A replica that journaled the entry still counts after it takes something newer, as in Attiya, Bar-Noy and
/// Dolev's register: if a majority had held a newer version before this write began, the write would have met
/// it.</para>
/// </summary>
public readonly struct WriteQuorum
{
    private readonly WriteAnswers _answers;

    /// <summary>Position + 1 of the replica that was asked to replace the version; 0 = none.</summary>
    private readonly int _replacing;

    /// <summary>The deadline has passed, so no timer would end another round.</summary>
    private readonly bool _isOver;

    public WriteQuorum(Quorum quorum)
        : this(quorum, round: 1, sent: false, new WriteAnswers(quorum.From))
    {
    }

    private WriteQuorum(
        Quorum quorum, int round, bool sent, WriteAnswers answers, int replacing = 0, bool isOver = false)
    {
        Quorum = quorum;
        Round = round;
        WasSentBefore = sent;
        _answers = answers;
        _replacing = replacing;
        _isOver = isOver;
    }

    public Quorum Quorum { get; }

    /// <summary>1 at first, one more each time the entry is stamped anew.</summary>
    public int Round { get; }

    /// <summary>
    /// Replicas that have journaled the entry in this round; when a majority has, also those that hold a later write.
    /// </summary>
    public int Acks => Quorum.IsMajority && Accepted >= Majority ? Accepted + _answers.Count<Superseded>() : Accepted;

    /// <summary>The first replica to ask for a replacement; negative when there is none left.</summary>
    public int Replaceable => _answers.FirstJournaled;

    /// <summary>True when nothing that a replica may still answer can change what the client is told.</summary>
    public bool Enough => Verdict != WriteVerdict.Waiting;

    /// <summary>True when every replica has answered in this round.</summary>
    public bool IsComplete => _answers.Open == 0;

    /// <summary>The newest version that a replica said it holds or has promised.</summary>
    public Version Newest => _answers.Newest;

    public WriteVerdict Verdict
    {
        get
        {
            if (_replacing > 0)
                return OfReplacement(_answers[_replacing - 1]);
            var failed = _answers.Count<ReplicaFailed>() + _answers.Count<NotAsked>();
            // Enough replicas have the entry. A newer version on another replica belongs to a write that no quorum held
            // when this write began, so that write counts as later.
            if (Acks >= Quorum.Ack)
                return WriteVerdict.Acknowledged;
            // The time is up, or too few replicas are left even for a new version.
            if (_isOver || Quorum.From - failed < Quorum.Ack)
                return WriteVerdict.Failed;
            return Quorum.IsMajority ? OfMajority() : OfMinority(failed);
        }
    }

    /// <summary>True when a replica may hold the entry under the version of an earlier round.</summary>
    public bool WasSentBefore { get; }

    /// <summary>True when a replica was asked to replace the version, and has not refused.</summary>
    internal bool IsReplacing => _replacing > 0;

    /// <summary>True when no majority can take this round's version any more.</summary>
    internal bool IsOutvoted => Accepted + _answers.Open < Majority;

    public WriteQuorum Add(int round, int replica, ReplicaReply answer)
    {
        if (round != Round || _answers[replica] is not null)
            return this;
        if (replica != _replacing - 1 || answer is Journaled or ReplicaFailed)
            return new WriteQuorum(Quorum, Round, WasSentBefore, _answers.With(replica, answer), _replacing);
        // The replica did not take the new version. If it may have shown the old one, it still counts as a holder.
        var refusal = answer is Superseded { MayHaveBeenShown: false } ? answer : new NotReplaced();
        return new WriteQuorum(Quorum, Round, WasSentBefore, _answers.With(replica, refusal));
    }

    /// <summary>At the deadline, marks the silent replicas as failed and allows no further round.</summary>
    public WriteQuorum GiveUp(string reason) =>
        new(Quorum, Round, WasSentBefore, _answers.FailOpen(reason), _replacing, isOver: true);

    /// <summary>The replica <see cref="Replaceable"/> is asked to replace the version.</summary>
    public WriteQuorum Replacing() =>
        new(Quorum, Round, WasSentBefore, _answers.With(Replaceable, null), Replaceable + 1);

    /// <summary>Clears the answers, except that of the replica that has already replaced the version.</summary>
    public WriteQuorum NextRound()
    {
        var answers = new WriteAnswers(Quorum.From);
        if (_replacing > 0)
            answers = answers.With(_replacing - 1, _answers[_replacing - 1]);
        return new WriteQuorum(Quorum, Round + 1, MayBeStored, answers);
    }

    /// <summary>Begins a round with the replicas of another ring.</summary>
    public WriteQuorum Moved(Quorum quorum) =>
        new(quorum, Round + 1, MayBeStored, new WriteAnswers(quorum.From));

    /// <summary>Whether a replica has to be asked in this round.</summary>
    public bool IsToBeAsked(int replica) => _answers[replica] is null;

    /// <summary>What the client is told once there is <see cref="Enough"/>.</summary>
    /// <param name="version">The version of this round.</param>
    /// <param name="nameOf">A replica's name, for the explanation of a failure.</param>
    public ClientReply Response(Version version, Func<int, string> nameOf) => Verdict == WriteVerdict.Acknowledged
        ? Acknowledgement(version)
        : new NotEnoughReplicas(Quorum.Ack, Acks, Quorum.From, MayBeStored, _answers.Explain(nameOf));

    internal Written Acknowledgement(Version version) => new(version, Acks, Quorum.From);

    /// <summary>
    /// The positions of the replicas that need a hint at the end. Empty when the client was told that the entry is
    /// certainly not stored. Also empty when its version may have been replaced, since only one of the two versions may
    /// ever surface.
    /// </summary>
    public IReadOnlyList<int> FinalAction() => _replacing > 0 || !MayBeStored ? [] : _answers.Missed();

    private bool MayBeStored => WasSentBefore || _answers.MayBeHeld;

    private int Majority => Quorum.Majority(Quorum.From).Ack;

    /// <summary>Replicas that took this round's version, whatever they hold now.</summary>
    private int Accepted => _answers.Count<Journaled>() + _answers.Count<NotReplaced>();

    private static WriteVerdict OfReplacement(ReplicaReply? answer) => answer switch
    {
        null => WriteVerdict.Waiting,
        // No quorum read will ever return the old version.
        Journaled => WriteVerdict.Replaced,
        // Either it was replaced, and the old version is dead; or it was not, and nobody has the new one: one of the
        // two may surface, never both. So neither may be followed by a third.
        _ => WriteVerdict.Failed,
    };

    private WriteVerdict OfMinority(int failed)
    {
        var superseded = _answers.Count<Superseded>();
        // One newer version is reason enough: a minority need not overlap the replicas that acknowledged an earlier
        // write, so the replica that reports it may be the only witness.
        return superseded > 0 || Quorum.From - failed - superseded < Quorum.Ack
            ? WriteVerdict.StampAnew
            : WriteVerdict.Waiting;
    }

    private WriteVerdict OfMajority()
    {
        if (!IsOutvoted)
            return WriteVerdict.Waiting;
        var open = _answers.Open;
        var lacking = Quorum.From - Majority + 1 - _answers.Clean;
        // No quorum read returns it any more.
        if (lacking <= 0)
            return WriteVerdict.StampAnew;
        var isTaken = Accepted > 0 || _answers.Count<ReplicaFailed>() > 0;
        // All have answered, and no replica took this version.
        if (open == 0 && !isTaken)
            return WriteVerdict.StampAnew;
        // The outstanding answers may still prove the version dead, or allow a replacement.
        if (open > 0 && (!isTaken || lacking <= open + (Replaceable >= 0 ? 1 : 0)))
            return WriteVerdict.Waiting;
        return lacking == 1 && Replaceable >= 0 ? WriteVerdict.Replace : WriteVerdict.Failed;
    }
}
