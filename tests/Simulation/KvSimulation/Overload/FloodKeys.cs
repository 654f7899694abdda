namespace KvSimulation.Overload;

/// <summary>Chooses the keys of a flood and of its neighbours, by the replicas that they are to meet.</summary>
internal sealed class FloodKeys(OverloadPlan plan, HashRing ring)
{
    /// <summary>A flood of reads keeps to so many partitions, each of which looks up one key at a time.</summary>
    public const int ReadPartitions = 4;

    private const int Few = 8;

    private readonly Key[] _few = [.. KeysAfter("few").Where(key => key.Partition == 0).Take(Few)];
    private readonly Dictionary<string, int> _numbers = [];
    private int _turn;

    public Key NextOfFlood() => plan.Kind switch
    {
        FloodKind.FewKeys => _few[_turn++ % Few],
        FloodKind.Reads => NextAbsent(),
        _ => Next("flood", _ => true),
    };

    /// <summary>A key that no cache knows, in the partitions of a flood of reads.</summary>
    public Key NextAbsent() => Next("absent", key => key.Partition < ReadPartitions);

    /// <summary>Beside a flood on a few keys, most of the new key's replicas hold none of those.</summary>
    public Key NextOf(string neighbour) => Next(
        neighbour, key => plan.Kind != FloodKind.FewKeys || OwnersOf(key).Intersect(OwnersOf(_few[0])).Count() <= 1);

    private static IEnumerable<Key> KeysAfter(string prefix, int first = 0) =>
        Enumerable.Range(first, 100_000).Select(number => Key.Of($"{prefix}/{number}"));

    private Key Next(string prefix, Func<Key, bool> fits)
    {
        var first = _numbers.GetValueOrDefault(prefix);
        var (skipped, key) = KeysAfter(prefix, first).Index().First(next => fits(next.Item));
        _numbers[prefix] = first + skipped + 1;
        return key;
    }

    private IEnumerable<string> OwnersOf(Key key) =>
        ring.Owners(key.Partition, OverloadPlan.Copies).AsSpan().ToArray().Select(owner => owner.Address);
}
