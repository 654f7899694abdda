namespace KvNode.Requests;

/// <summary>
/// Counts the answers to one read, and says whom to ask and what to write back. Immutable: <see cref="Add"/> and
/// <see cref="Next"/> return a changed copy. Answers are keyed by the replica's position in the read order, so a
/// repeated answer counts once.
/// <para>The newest entry wins. When <c>ack</c> is a majority, the client is answered only when <c>ack</c> replicas
/// hold it (the second phase of Attiya, Bar-Noy, Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995), so
/// no later quorum reads anything older.</para>
/// </summary>
public readonly struct ReadQuorum
{
    private readonly ReadSlots _replicas;
    private readonly bool _answered;

    public ReadQuorum(Quorum quorum)
        : this(quorum, answered: false, new ReadSlots(quorum.From))
    {
    }

    private ReadQuorum(Quorum quorum, bool answered, ReadSlots replicas)
    {
        Quorum = quorum;
        _answered = answered;
        _replicas = replicas;
    }

    public Quorum Quorum { get; }

    /// <summary>Replicas that have said what they hold.</summary>
    public int Acks => _replicas.Count(ReadSlot.Stage.Holds) + _replicas.Count(ReadSlot.Stage.WritingBack);

    /// <summary>True when the client can be told something that no further answer changes.</summary>
    public bool Enough => IsHopeless || (Acks >= Quorum.Ack && (!Quorum.IsMajority || HoldersOf(Newest) >= Quorum.Ack));

    /// <summary>True when no request is open.</summary>
    public bool IsComplete =>
        _replicas.First(ReadSlot.Stage.Asked) < 0 && _replicas.First(ReadSlot.Stage.WritingBack) < 0;

    /// <summary>Replicas that were not asked yet.</summary>
    public int Unasked => _replicas.Count(ReadSlot.Stage.Idle);

    /// <summary>The newest entry that any replica holds; null when none has the key.</summary>
    public Entry? Newest
    {
        get
        {
            Entry? newest = null;
            for (var replica = 0; replica < _replicas.Length; replica++)
                newest = Entry.Merge(newest, _replicas[replica].Entry);
            return newest;
        }
    }

    /// <summary>True when too many have failed.</summary>
    private bool IsHopeless => Quorum.From - _replicas.Count(ReadSlot.Stage.Failed) < Quorum.Ack;

    /// <summary>
    /// Returns the next action, and the quorum with that action recorded as done. Call it until it returns
    /// <see cref="ReadAction.None"/>.
    /// </summary>
    public (ReadQuorum Quorum, ReadAction Action, int Replica) Next()
    {
        // Fewer than `ack` have been asked and not failed.
        if (!_answered && !IsHopeless && Alive < Quorum.Ack && FirstIdle is var next and >= 0)
            return (With(next, ReadSlot.Asked), ReadAction.Ask, next);
        // No further reply can change the answer.
        if (!_answered && Enough)
            return (new ReadQuorum(Quorum, answered: true, _replicas), ReadAction.Answer, -1);
        // A replica holds something older than the newest of a quorum.
        if (Acks >= Quorum.Ack && Newest is { } newest && FirstStale(newest) is var stale and >= 0)
            return (With(stale, ReadSlot.WritingBack(newest)), ReadAction.WriteBack, stale);
        return (this, ReadAction.None, -1);
    }

    /// <summary>True when a request to this replica is open.</summary>
    public bool IsOutstanding(int replica) => _replicas[replica].IsOutstanding;

    /// <summary>True when this replica has said what it holds, so that <see cref="Newest"/> is no older.</summary>
    internal bool HasHeard(int replica) =>
        _replicas[replica].State is ReadSlot.Stage.Holds or ReadSlot.Stage.WritingBack;

    /// <summary>Picks one more replica, for a hedge or a background comparison. False when none is left.</summary>
    public bool TryHedge(out ReadQuorum quorum, out int replica)
    {
        replica = FirstIdle;
        quorum = replica < 0 ? this : With(replica, ReadSlot.Asked);
        return replica >= 0;
    }

    public ReadQuorum Add(int replica, ReplicaReply answer) => (_replicas[replica].State, answer) switch
    {
        (ReadSlot.Stage.Asked, Held held) => With(replica, ReadSlot.Holding(held.Entry)).Settled(),
        (ReadSlot.Stage.Asked, Confirmed confirmed) => With(replica, ReadSlot.Confirming(confirmed)).Settled(),
        (ReadSlot.Stage.WritingBack, Journaled) => With(replica, ReadSlot.Holding(_replicas[replica].Entry)),
        // The replica holds or has promised an even newer version: read it again.
        (ReadSlot.Stage.WritingBack, Superseded) => With(replica, default),
        (ReadSlot.Stage.Asked or ReadSlot.Stage.WritingBack, ReplicaFailed failed) =>
            With(replica, ReadSlot.Failed(failed.Reason)).Settled(),
        (ReadSlot.Stage.Asked or ReadSlot.Stage.WritingBack, NotAsked failed) =>
            With(replica, ReadSlot.Failed(failed.Reason)).Settled(),
        // A duplicate, or a reply that does not match the open request.
        _ => this,
    };

    /// <summary>At the deadline, marks the replicas that have not answered as failed.</summary>
    public ReadQuorum GiveUp(string reason)
    {
        var replicas = _replicas;
        for (var replica = 0; replica < replicas.Length; replica++)
        {
            if (replicas[replica].State != ReadSlot.Stage.Holds)
                replicas = replicas.With(replica, ReadSlot.Failed(reason));
        }

        return new ReadQuorum(Quorum, _answered, replicas);
    }

    /// <summary>What the client is told once there is <see cref="Enough"/>.</summary>
    /// <param name="now">Milliseconds since the Unix epoch: what has expired by then is not found.</param>
    /// <param name="nameOf">A replica's name, for the explanation of a failure.</param>
    public ClientReply Response(long now, Func<int, string> nameOf)
    {
        if (IsHopeless)
            return new NotEnoughReplicas(Quorum.Ack, Acks, Quorum.From, OutcomeUnknown: false, Explain(nameOf));
        return Newest is { } newest && newest.IsLiveAt(now)
            ? new Found(newest, Acks, Quorum.From)
            : new NotFound(Acks, Quorum.From);
    }

    /// <summary>Replicas that were asked and have not failed.</summary>
    private int Alive =>
        Quorum.From - _replicas.Count(ReadSlot.Stage.Failed) - _replicas.Count(ReadSlot.Stage.Idle);

    private int FirstIdle => _replicas.First(ReadSlot.Stage.Idle);

    /// <summary>
    /// Confirmations wait for the first entry while one may come. Each then counts as that value, or its replica is
    /// asked again.
    /// </summary>
    private ReadQuorum Settled()
    {
        var confirmations = 0;
        for (var replica = 0; replica < _replicas.Length; replica++)
            confirmations += _replicas[replica].Confirmation is null ? 0 : 1;
        if (confirmations == 0 || (Acks == 0 && confirmations < _replicas.Count(ReadSlot.Stage.Asked)))
            return this;
        var settled = this;
        for (var replica = 0; replica < _replicas.Length; replica++)
        {
            if (_replicas[replica].Confirmation is { Version: var version })
                settled = settled.With(replica, ValueOf(version) is { } value ? ReadSlot.Holding(value) : default);
        }

        return settled;
    }

    private Entry? ValueOf(Version version)
    {
        for (var replica = 0; replica < _replicas.Length; replica++)
        {
            if (_replicas[replica].Entry is { IsTombstone: false } entry && entry.Version == version)
                return entry;
        }

        return null;
    }

    private int FirstStale(Entry newest)
    {
        for (var replica = 0; replica < _replicas.Length; replica++)
        {
            if (_replicas[replica].State == ReadSlot.Stage.Holds && newest.Supersedes(_replicas[replica].Entry))
                return replica;
        }

        return -1;
    }

    private int HoldersOf(Entry? newest)
    {
        var holders = 0;
        for (var i = 0; i < _replicas.Length; i++)
        {
            var replica = _replicas[i];
            holders += replica.State == ReadSlot.Stage.Holds && !(newest?.Supersedes(replica.Entry) ?? false) ? 1 : 0;
        }

        return holders;
    }

    private string Explain(Func<int, string> nameOf)
    {
        var replicas = _replicas;
        return string.Join("; ", Enumerable.Range(0, replicas.Length)
            .Where(replica => replicas[replica].Reason is not null)
            .Select(replica => $"{nameOf(replica)}: {replicas[replica].Reason}"));
    }

    private ReadQuorum With(int replica, ReadSlot slot) =>
        new(Quorum, _answered, _replicas.With(replica, slot));
}
