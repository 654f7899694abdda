using KvMessages.Replica;

namespace KvSimulation.Invariants;

/// <summary>The versions under which coordinators have tried to write, and what entitled them to each.</summary>
internal sealed class AttemptLedger
{
    private readonly HashSet<(Key, Version)> _ballots = [];
    private readonly Dictionary<(Key, Version Tag), HashSet<Version>> _tracers = [];

    /// <summary>The answered writes of each value, without write-backs.</summary>
    public Timelines<(Key Key, ulong Digest), SentWrite> Writes { get; } = new(write => write.Source);

    /// <summary>The answers by which a replica has said that it never shows a version.</summary>
    public Timelines<(Key Key, Version Version), Source> Denials { get; } = new(source => source);

    public Timelines<(Key Key, Version Ballot), SentPromise> Promises { get; } = new(promise => promise.Row.Source);

    /// <summary>The first answer to the write or lift of each ballot.</summary>
    public Dictionary<(Key Key, Version Ballot), Source> BallotWrites { get; } = [];

    /// <summary>The first answer that counts in a quorum, for each different entry that a ballot has sent.</summary>
    public Timelines<(Key Key, Version Ballot), SentAccept> Accepts { get; } = new(accept => accept.Row.Source);

    public bool IsBallot(Key key, Version version) => _ballots.Contains((key, version));

    /// <summary>Whether a ballot has asked what has become of the attempt with this tag.</summary>
    public bool IsTraced(Key key, Version tag) => _tracers.ContainsKey((key, tag));

    /// <summary>The ballots that have asked that.</summary>
    public IEnumerable<Version> TracersOf(Key key, Version tag) => _tracers.GetValueOrDefault((key, tag)) ?? [];

    /// <summary>The promises that the ballot had got when its entry arrived.</summary>
    public List<SentPromise> PromisesBefore(Key key, SentAccept accept) =>
        [.. Promises[(key, accept.Row.Version)].Where(one => one.Row.Source.Order < accept.Row.Source.Order)];

    /// <returns>Null if no promise of that ballot counts in a quorum.</returns>
    public string? CoordinatorOf(Key key, Version ballot) =>
        Promises[(key, ballot)].Select(promise => promise.Row.Source.Asker).FirstOrDefault(asker => asker is not null);

    public void OnAnswer(Source source, ReplicaRequest request, ReplicaReply reply)
    {
        switch (request)
        {
            case PrepareReplica prepare:
                OnPrepare(source, prepare, reply);
                break;
            case WriteReplica write when write is { IsWriteBack: false } or { MustHold: true }
                && IsBallot(write.Key, write.Entry.Version):
                OnAccept(source, write);
                break;
            case WriteReplica { IsWriteBack: false, Entry: var entry }:
                if (reply is Superseded { MayHaveBeenShown: false })
                    Denials.Add((entry.Key, entry.Version), source);
                OnWrite(source, request, entry);
                break;
            case ReplaceReplica replace:
                if (reply is Journaled or Superseded { MayHaveBeenShown: false })
                    Denials.Add((replace.Key, replace.Replaced), source);
                if (reply is Journaled)
                    OnWrite(source, request, replace.Entry);
                break;
        }
    }

    private void OnPrepare(Source source, PrepareReplica prepare, ReplicaReply reply)
    {
        _ballots.Add((prepare.Key, prepare.Ballot));
        if (reply is not Promised promised)
            return;
        Promises.Add(
            (prepare.Key, prepare.Ballot),
            new SentPromise(Sighting.Of(source, promised.Entry), promised.ShownAs, promised.MayHaveForgotten));
        if (prepare.Attempt == Version.None)
            return;
        _tracers.TryAdd((prepare.Key, prepare.Attempt), []);
        _tracers[(prepare.Key, prepare.Attempt)].Add(prepare.Ballot);
    }

    private void OnAccept(Source source, WriteReplica write)
    {
        var ballot = (write.Key, write.Entry.Version);
        var accept = new SentAccept(Sighting.Of(source, write.Entry), IsLift: write.IsWriteBack);
        BallotWrites.TryAdd(ballot, source);
        if (source.Asker is not null && !Accepts[ballot].Any(accept.IsLike))
            Accepts.Add(ballot, accept);
        if (!accept.IsLift)
            OnWrite(source, write, write.Entry);
    }

    private void OnWrite(Source source, ReplicaRequest request, Entry entry)
    {
        if (entry.IsAbsence)
            return;
        var chosenBy = source.Placement?.Version == request.Ring ? source.Placement : null;
        Writes.Add((entry.Key, TraceDigest.Of(entry.Value.Span)), new SentWrite(source, entry.Version, chosenBy));
    }
}

/// <param name="ChosenBy">The placement that the coordinator has used; null if the replica has another by now.</param>
internal readonly record struct SentWrite(Source Source, Version Version, Placement? ChosenBy);

/// <param name="Row">The replica's entry.</param>
/// <param name="ShownAs">The versions under which it has shown the ballot's attempt.</param>
internal sealed record SentPromise(Sighting Row, IReadOnlyList<Version> ShownAs, bool MayHaveForgotten);

/// <summary>The entry that a ballot has written or lifted.</summary>
internal sealed record SentAccept(Sighting Row, bool IsLift)
{
    public bool IsLike(SentAccept other) =>
        (IsLift, Row.Tag, Row.Intent) == (other.IsLift, other.Row.Tag, other.Row.Intent);

    public string Describe(Key key) => $"the ballot {Row.Version} {(IsLift ? "lifts" : "writes")} '{key}' at "
        + $"{new TimeSpan(Row.Source.At).TotalMilliseconds:F3} ms";
}
