using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that the replicas bear out what clients were told about single keys, alone or in a batch. A read without its
/// majority, or a refused write that could still win, would otherwise be noticed only if a later read happened to ask
/// just the wrong replicas.
/// </summary>
internal sealed class QuorumChecker(RingLedger ledger, Quorums quorums, Tally reached)
{
    /// <summary>Whether the coordinator may be on another node than the one that the client has asked.</summary>
    public bool MayBeForwarded { get; init; }

    /// <summary>While a quorum read runs, a majority shows what it returns, or the intent and its commit.</summary>
    /// <param name="operations">Without transactions, which may read what only their group has written.</param>
    public IEnumerable<string> OfReads(IEnumerable<Operation> operations) => operations
        .Where(read => read is { Kind: OperationKind.Get, IsAcknowledged: true, IsQuorum: true } && !IsShown(read))
        .Select(read => $"{read}, but no majority of the key's owners has shown that meanwhile");

    /// <summary>
    /// A majority takes the version of an acknowledged write. If a ballot has traced its fate, the
    /// <see cref="VerdictChecker"/> judges it instead.
    /// </summary>
    /// <param name="operations">Those that end at tick 0 stand for what the disks held at the start.</param>
    public IEnumerable<string> OfWrites(IEnumerable<Operation> operations) => operations
        .Where(write => write is { IsAcknowledged: true, IsQuorum: true, Version: not null, End: > 0 })
        .Where(write => write.Kind is OperationKind.Put or OperationKind.Delete && !IsTaken(write))
        .Select(write => $"{write}, but no majority of the key's owners has acknowledged that version meanwhile");

    /// <summary>
    /// A quorum answers while a request runs, if that is acknowledged, or refused for the key's state. Older answers
    /// may have missed a write, and so may answers that were given under different placements.
    /// </summary>
    /// <inheritdoc cref="OfWrites" path="/param"/>
    public IEnumerable<string> OfDecisions(IEnumerable<Operation> operations) => operations
        .Where(one => one is { IsDecided: true, IsQuorum: true, End: > 0 } && !QuorumAnswers(one))
        .Select(one => $"{one}, but no quorum of the key's owners has answered meanwhile, under one placement");

    /// <summary>A journal holds the value of a refused put only in an attempt that was dead by its answer.</summary>
    /// <param name="operations">All of the run, with each key's share of the transactions.</param>
    /// <param name="since">In ticks. An operator may have given up what had outranked an earlier attempt.</param>
    public IEnumerable<string> OfRefusals(IReadOnlyList<Operation> operations, long since = 0) =>
        PutsByValue(operations)
            .Where(puts => puts.All(put => put.Outcome == Outcome.Refused && put.Start > since))
            .SelectMany(puts => ObjectionsTo(puts.MaxBy(put => put.End)!));

    /// <summary>A put is known by its value. Counters are left out, since a sum may have that value too.</summary>
    public static IEnumerable<IEnumerable<Operation>> PutsByValue(IReadOnlyList<Operation> operations)
    {
        var counters = operations.Where(one => one.Kind == OperationKind.Add).Select(add => add.Key).ToHashSet();
        return operations.Where(one => one.Kind == OperationKind.Put && !counters.Contains(one.Key))
            .GroupBy(put => (put.Key, put.Value));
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

    private bool IsTaken(Operation write)
    {
        var (key, version) = (Key.Of(write.Key), new Version(write.Version!.Value));
        if (ledger.Attempts.IsTraced(key, version))
            return true;
        reached.Add("replica: quorum write judged");
        var taken = ledger.Taken.Between(key, write.Start, write.End).Where(row => row.Version == version);
        return quorums.IsMajority(For(write, taken.Select(row => row.Source)), key.Partition, write.From);
    }

    private bool QuorumAnswers(Operation operation)
    {
        var key = Key.Of(operation.Key);
        var answers = ledger.Answers.Between(key, operation.Start, operation.End);
        return quorums.IsQuorum(For(operation, answers), key.Partition, operation.From);
    }

    private IEnumerable<string> ObjectionsTo(Operation put)
    {
        reached.Add("replica: refused put judged");
        foreach (var attempts in ledger.CarriersOf(Key.Of(put.Key), put.Value!).GroupBy(carrier => carrier.Key))
        {
            var (key, newest) = (attempts.Key, attempts.Max(attempt => attempt.Version));
            var placements = ledger.Rings.During(put).SelectMany(ring => quorums.Owners(ring, key.Partition, put.From))
                .ToList();
            var newer = ledger.Committed.Between(key, 0, put.End).Where(row => row.Version > newest).ToList();
            reached.Add("replica: refused put in a journal");
            // It is dead if every majority includes a node that had committed a newer version by the answer.
            if (!put.IsQuorum || !placements.Exists(owners => 2 * CountAmong(owners, newer) >= owners.Length))
                yield return $"{put}, but a journal holds it as {newest} of '{key}', which a quorum could still read";
            // A node that has shown it may have lost its data since, which changes the ring.
            else if (placements is [var owners] && attempts.Any(attempt => WasShown(put, attempt, owners)))
                yield return $"{put}, but a majority has shown it in '{key}'";
        }
    }

    /// <summary>Whether a majority has shown the attempt to anybody, while the put ran.</summary>
    private bool WasShown(Operation put, Carrier attempt, string[] owners)
    {
        var shown = ledger.Shown.Between(attempt.Key, put.Start, put.End).Where(row => row.Version == attempt.Version);
        return 2 * CountAmong(owners, [.. shown]) > owners.Length;
    }

    /// <summary>Whether a majority of the owners has shown the read's coordinator one version that fits.</summary>
    private bool MajorityShows(Operation read, Key key, Func<Sighting, bool> fits) =>
        ledger.Shown.Between(key, read.Start, read.End).GroupBy(row => row.Version).Any(version => version.Any(fits)
            && quorums.IsMajority(For(read, version.Select(row => row.Source)), key.Partition, read.From));

    private IEnumerable<Source> For(Operation operation, IEnumerable<Source> answers) =>
        RunOptions.AddressOf(operation.Node) is var node && MayBeForwarded
            ? answers
            : answers.Where(answer => answer.Asker == node);

    private static int CountAmong(string[] owners, List<Sighting> sightings) =>
        owners.Count(owner => sightings.Exists(sighting => sighting.Source.Node == owner));
}
