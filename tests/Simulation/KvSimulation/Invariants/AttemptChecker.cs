using KvHistory;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that a coordinator had the answers which allow each of its attempts to write. Without them, a client is
/// harmed only if a rival or a read comes at just the wrong moment.
/// </summary>
internal sealed class AttemptChecker(RingLedger ledger, Quorums quorums, Tally reached)
{
    private AttemptLedger Attempts => ledger.Attempts;

    /// <summary>
    /// A quorum put gets a further version only once its earlier ones are dead: no journal ever holds them, or every
    /// majority has a replica that has said it never shows them. Deletes are left out, since no value identifies them.
    /// </summary>
    public IEnumerable<string> OfRestamps(IReadOnlyList<Operation> operations) => QuorumChecker.PutsByValue(operations)
        .Where(puts => puts.Count() == 1 && puts.First().IsQuorum).SelectMany(puts => ObjectionsTo(puts.First()));

    /// <summary>
    /// A ballot writes or lifts an entry only after a majority has promised it, during a catch-up also of the former
    /// owners. That covers the steps of transactions, and the ballots that close promises.
    /// </summary>
    public IEnumerable<string> OfBallots()
    {
        reached.Add("replica: ballot judged", Attempts.BallotWrites.Count);
        return
            from write in Attempts.BallotWrites
            let promises = Attempts.Promises[write.Key].Select(promise => promise.Row.Source)
            where !Quorums.IsOfBallot(promises.Where(one => one.Order < write.Value.Order), write.Key.Key.Partition)
            select $"the ballot {write.Key.Ballot} writes '{write.Key.Key}' to {write.Value.Node} at "
                + $"{new TimeSpan(write.Value.At).TotalMilliseconds:F3} ms, but no quorum has promised it";
    }

    private IEnumerable<string> ObjectionsTo(Operation put)
    {
        var key = Key.Of(put.Key);
        var attempts = Attempts.Writes[(key, RingLedger.DigestOf(put.Value!))]
            .Where(write => !Attempts.IsBallot(key, write.Version))
            .GroupBy(write => write.Version).OrderBy(attempt => attempt.Key).ToList();
        foreach (var (attempt, next) in attempts.Zip(attempts.Skip(1)))
        {
            reached.Add("replica: restamp judged");
            if (!ledger.CarriersOf(key, put.Value!).Any(carrier => carrier.Version == attempt.Key))
                continue;
            reached.Add("replica: restamped version in a journal");
            // A replacement denies the old version and stores the new one in one answer.
            var clean = Attempts.Denials[(key, attempt.Key)]
                .Where(denial => denial.Order <= next.First().Source.Order).Select(denial => denial.Node).ToHashSet();
            var placements = attempt.Select(write => write.ChosenBy).OfType<Placement>().GroupBy(one => one.Era);
            if (!placements.All(era => era.Any(placement => quorums.Owners(placement, key.Partition, put.From)
                .Any(owners => 2 * owners.Count(clean.Contains) >= owners.Length))))
                yield return $"{put}, but it was restamped to {next.Key} while a quorum could still read {attempt.Key}";
        }
    }
}
