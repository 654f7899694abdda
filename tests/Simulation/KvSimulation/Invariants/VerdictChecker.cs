using KvHistory;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks what ballots have concluded about a request's earlier entry, its attempt. A wrong verdict harms a client only
/// if somebody has read the attempt that is called dead, or overwrites the one that is called applied.
/// </summary>
internal sealed class VerdictChecker(RingLedger ledger, Majorities majorities, Tally reached)
{
    private AttemptLedger Attempts => ledger.Attempts;

    /// <summary>
    /// A put is written by a further ballot, or refused, only once a ballot has found its attempt dead, and a quorum
    /// outranks that. A put is known by its value, which a change of the expiry writes too.
    /// </summary>
    public IEnumerable<string> OfDead(IReadOnlyList<Operation> operations)
    {
        var renewed = operations.Where(one => one.Kind == OperationKind.Expire).Select(one => one.Key).ToHashSet();
        return QuorumChecker.PutsByValue(operations).Where(puts => puts.Count() == 1).Select(puts => puts.First())
            .Where(put => put.IsQuorum && !renewed.Contains(put.Key)).SelectMany(ObjectionsTo);
    }

    /// <summary>
    /// If ballots acknowledge a write, a majority has shown or taken its tag under one version. An increment whose sum
    /// has no tag needs that of an entry which was sent after it had arrived.
    /// </summary>
    public IEnumerable<string> OfApplied(IEnumerable<Operation> operations) => operations
        .Where(write => write is { IsWrite: true, IsAcknowledged: true, IsQuorum: true, End: > 0 })
        .Where(write => (write.NeedsBallot || IsTraced(write)) && !IsApplied(write))
        .Select(write => $"{write}, but no majority has held its entry under one version meanwhile");

    private bool IsTraced(Operation write) =>
        write.Version is { } tag && Attempts.IsTraced(Key.Of(write.Key), new Version(tag));

    private bool IsApplied(Operation write)
    {
        reached.Add(IsTraced(write) ? "replica: applied attempt judged" : "replica: ballot's answer judged");
        return write.Version is { } tag
            ? majorities.ToAnybody(Key.Of(write.Key), write.From, write.Start, write.End)
                .Any(row => row.Tag.Value == tag)
            : majorities.HasOwnWrite(write);
    }

    private IEnumerable<string> ObjectionsTo(Operation put)
    {
        var key = Key.Of(put.Key);
        var attempts = Attempts.Writes[(key, RingLedger.DigestOf(put.Value!))]
            .GroupBy(write => write.Version).OrderBy(attempt => attempt.Key).ToList();
        foreach (var (index, attempt) in attempts.Index())
        {
            // Other versions are restamped, which the AttemptChecker judges.
            if (!Attempts.IsBallot(key, attempt.Key) && !Attempts.IsTraced(key, attempt.Key))
                continue;
            var next = attempts.ElementAtOrDefault(index + 1)?.First();
            if (next is null && put.Outcome != Outcome.Refused)
                continue;
            reached.Add("replica: dead attempt judged");
            var until = next?.Source.At ?? put.End;
            if (!Attempts.TracersOf(key, attempt.Key).Any(ballot => Buries(ballot, put, attempt, until)))
                yield return $"{put}, but no ballot had found its attempt {attempt.Key} dead, and outranked it";
        }
    }

    /// <param name="attempt">The answers to the attempt's write, by its tag.</param>
    /// <param name="until">When the coordinator has acted on the verdict, in ticks.</param>
    private bool Buries(Version ballot, Operation put, IGrouping<Version, SentWrite> attempt, long until)
    {
        var (key, tag) = (Key.Of(put.Key), attempt.Key);
        var promises = Attempts.Promises[(key, ballot)].Where(promise => promise.Row.Source.At <= until).ToList();
        var isAccepted = majorities.ToOne(asker: null, key, put.From, put.Start, until)
            .Any(row => row.Version == ballot);
        return BasisChecker.BasesOf(key, promises).Any(basis =>
            (basis.Tag < tag || (basis.Tag > tag && WasNeverShown(put, attempt, promises)))
            && (isAccepted || (basis.Version >= tag && BasisChecker.IsFirm(key, promises, basis))));
    }

    /// <summary>
    /// Whether, for each version, every majority has a replica that is sure not to have shown the attempt under it.
    /// Only the owners to which the attempt was sent can tell.
    /// </summary>
    private bool WasNeverShown(Operation put, IEnumerable<SentWrite> attempt, List<SentPromise> promises)
    {
        var eras = attempt.Select(write => write.ChosenBy?.Era).OfType<string>().ToHashSet();
        var sure = promises.FindAll(promise => promise is { MayHaveForgotten: false, Row.Source.Placement: { } ring }
            && (eras.Count == 0 || eras.Contains(ring.Era)));
        var versions = sure.SelectMany(promise => promise.ShownAs).Append(Version.None).ToList();
        return sure.Select(promise => promise.Row.Source.Placement!).Distinct()
            .SelectMany(placement => majorities.Quorums.Owners(placement, Key.Of(put.Key).Partition, put.From))
            .Any(owners => versions.TrueForAll(version => 2 * owners.Count(Denies(version)) >= owners.Length));

        Func<string, bool> Denies(Version version) => owner =>
            sure.Exists(promise => promise.Row.Source.Node == owner && !promise.ShownAs.Contains(version));
    }
}
