using KvHistory;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that the replicas bear out what clients were told. A read without its majority, or a refused write that could
/// still win, would otherwise be noticed only if a later read happened to ask just the wrong replicas.
/// </summary>
/// <param name="configured">
/// Each <c>default-from</c> that a node has started with, which counts until the ring holds a number of copies. Null if
/// every request has had its own number.
/// </param>
internal sealed class QuorumChecker(RingLedger ledger, Tally reached, IReadOnlyCollection<int>? configured = null)
{
    /// <summary>While a quorum read runs, a majority shows what it returns, or the intent and its commit.</summary>
    /// <param name="operations">Without transactions, which may read what only their group has written.</param>
    public IEnumerable<string> OfReads(IEnumerable<Operation> operations) => operations
        .Where(read => read is { Kind: OperationKind.Get, IsAcknowledged: true, IsQuorum: true } && !IsShown(read))
        .Select(read => $"{read}, but no majority of the key's owners has shown that meanwhile");

    /// <summary>
    /// A quorum answers while a request runs, if that is acknowledged, or refused for the key's state. Older answers
    /// may have missed a write, and so may answers that were given under different placements.
    /// </summary>
    /// <param name="operations">Those that end at tick 0 stand for what the disks held at the start.</param>
    public IEnumerable<string> OfDecisions(IEnumerable<Operation> operations) => operations
        .Where(one => one is { IsDecided: true, IsQuorum: true, End: > 0 } && !QuorumAnswers(one))
        .Select(one => $"{one}, but no quorum of the key's owners has answered meanwhile, under one placement");

    /// <summary>A journal holds the value of a refused put only in an attempt that was dead by its answer.</summary>
    /// <param name="operations">All of the run, with each key's share of the transactions.</param>
    /// <param name="since">In ticks. An operator may have given up what had outranked an earlier attempt.</param>
    public IEnumerable<string> OfRefusals(IReadOnlyList<Operation> operations, long since = 0)
    {
        // A put is known by its value, which a sum or another put may have too.
        var counters = operations.Where(one => one.Kind == OperationKind.Add).Select(add => add.Key).ToHashSet();
        return operations.Where(one => one.Kind == OperationKind.Put && !counters.Contains(one.Key))
            .GroupBy(put => (put.Key, put.Value))
            .Where(puts => puts.All(put => put.Outcome == Outcome.Refused && put.Start > since))
            .SelectMany(puts => ObjectionsTo(puts.MaxBy(put => put.End)!));
    }

    private bool IsShown(Operation read)
    {
        var key = Key.Of(read.Key);
        reached.Add("replica: quorum read judged");
        if (read.Value is null)
            return MajorityShows(read, key, row => row.MayBeAbsent);
        if (MajorityShows(read, key, row => row.Tag.Value == read.Version))
            return true;
        reached.Add("replica: committed intent read");
        return ledger.CarriersOf(key, read.Value).Any(commit => commit.Transaction is { } id
            && MajorityShows(read, key, row => row.Intent?.Id == id)
            && MajorityShows(read, commit.Key, row => row.Version == commit.Version));
    }

    private bool QuorumAnswers(Operation operation)
    {
        var key = Key.Of(operation.Key);
        var byRing = ledger.AnswersDuring(key, operation).Where(answer => answer.Ring is not null)
            .ToLookup(answer => ledger.Rings.Read(answer.Ring!));
        return byRing.Any(given => IsQuorum(
            given.Key, [.. byRing.Where(other => other.Key.HasPlacesOf(given.Key)).SelectMany(other => other)]));

        // During a catch-up, the answers must also overlap every majority of the former owners, as far as those live.
        bool IsQuorum(HashRing ring, List<Sighting> answers) =>
            Owners(ring, operation, key).Any(owners => 2 * CountAmong(owners, answers) > owners.Length)
            && (ring.Former is null || Owners(ring.Former, operation, key).Any(owners => CountAmong(owners, answers)
                >= Math.Min((owners.Length + 1) / 2, owners.Count(owner => !ring.IsDead(owner)))));
    }

    private IEnumerable<string> ObjectionsTo(Operation put)
    {
        reached.Add("replica: refused put judged");
        foreach (var attempts in ledger.CarriersOf(Key.Of(put.Key), put.Value!).GroupBy(carrier => carrier.Key))
        {
            var (key, newest) = (attempts.Key, attempts.Max(attempt => attempt.Version));
            reached.Add("replica: refused put in a journal");
            if (!put.IsQuorum || !IsOutranked(put, key, newest))
                yield return $"{put}, but a journal holds it as {newest} of '{key}', which a quorum could still read";
            // A node that has shown it may have lost its data since, which changes the ring.
            else if (Placements(put, key).Count() == 1
                && MajorityShows(put, key, row => attempts.Any(attempt => attempt.Version == row.Version)))
                yield return $"{put}, but a majority has shown it in '{key}'";
        }
    }

    /// <summary>Whether every majority includes a node that had committed a newer version by the answer.</summary>
    private bool IsOutranked(Operation operation, Key key, Version version)
    {
        var newer = ledger.CommittedUntil(key, operation.End).Where(row => row.Version > version).ToList();
        return Placements(operation, key).Any(owners => 2 * CountAmong(owners, newer) >= owners.Length);
    }

    /// <summary>Whether a majority of the owners has shown one version that fits, while the operation ran.</summary>
    private bool MajorityShows(Operation operation, Key key, Func<Sighting, bool> fits) =>
        ledger.ShownDuring(key, operation).Where(version => version.Any(fits)).Any(
            version => Placements(operation, key).Any(owners => 2 * CountAmong(owners, version) > owners.Length));

    private static int CountAmong(RingMember[] owners, IEnumerable<Sighting> sightings) =>
        owners.Count(owner => sightings.Any(sighting => sighting.Node == owner.Address));

    /// <summary>The key's owners in each ring that the operation may have used.</summary>
    private IEnumerable<RingMember[]> Placements(Operation operation, Key key) =>
        ledger.Rings.During(operation).SelectMany(ring => Owners(ring, operation, key));

    /// <summary>The key's owners, for each number of copies that the operation may have had.</summary>
    private IEnumerable<RingMember[]> Owners(HashRing ring, Operation operation, Key key) =>
        from copies in DefaultsIn(ring).Append(operation.From).Distinct()
        select ring.Owners(key.Partition, copies).AsSpan().ToArray();

    private IEnumerable<int> DefaultsIn(HashRing ring) =>
        configured is null ? [] : ring.Copies is { } copies ? [copies] : configured;
}
