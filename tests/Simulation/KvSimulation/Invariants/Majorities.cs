using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Invariants;

/// <summary>
/// Finds the entries that a majority of a key's owners has shown or taken under one version. Only those have certainly
/// been the key's state. Times are in ticks, and included.
/// </summary>
internal sealed class Majorities(RingLedger ledger, Quorums quorums)
{
    public Quorums Quorums => quorums;

    /// <summary>What a verdict may rest on, since replicas also report what they have shown to others.</summary>
    public IEnumerable<Sighting> ToAnybody(Key key, int from, long start, long end) =>
        Find(key, start, end, answers => quorums.IsMajorityToAnybody(answers, key.Partition, from));

    /// <param name="asker">Null = any one coordinator.</param>
    public IEnumerable<Sighting> ToOne(string? asker, Key key, int from, long start, long end) => Find(
        key, start, end,
        answers => quorums.IsMajority(answers.Where(one => asker is null || one.Asker == asker), key.Partition, from));

    /// <summary>
    /// Whether an entry has taken effect that the operation's node first sent while the operation ran. Only such an
    /// entry can hold the sum of a group that an increment has joined.
    /// </summary>
    public bool HasOwnWrite(Operation operation)
    {
        var key = Key.Of(operation.Key);
        return ToAnybody(key, operation.From, operation.Start, operation.End).Select(row => row.Tag).Distinct().Any(
            tag => ledger.Attempts.CoordinatorOf(key, tag) == RunOptions.AddressOf(operation.Node)
                && !ledger.Committed.Between(key, 0, operation.Start - 1).Any(row => row.Tag == tag));
    }

    private IEnumerable<Sighting> Find(Key key, long start, long end, Func<List<Source>, bool> suffice) =>
        ledger.Shown.Between(key, start, end).Concat(ledger.Taken.Between(key, start, end))
            .GroupBy(row => row.Version).Where(version => suffice([.. version.Select(row => row.Source)]))
            .SelectMany(version => version.Where(row => !row.IsConfirmation));
}
