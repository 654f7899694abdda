using System.CommandLine;
using KvSimulation.Plans;

namespace KvSimulation.Commands;

/// <summary>The options that turn a <see cref="Feature"/> on or off, whatever the seed would draw.</summary>
internal static class FeatureOptions
{
    public static IReadOnlyDictionary<Feature, Option<bool?>> All { get; } = new Dictionary<Feature, Option<bool?>>
    {
        [Feature.Expiry] = Of("--expiry", "clients write values that expire, on keys of their own"),
        [Feature.Ranges] = Of("--ranges", "clients read ranges and listings"),
        [Feature.Increments] = Of("--increments", "runs with conditions have counters too"),
        [Feature.Transactions] = Of("--transactions", "clients run transactions and save snapshots"),
        [Feature.Crowds] = Of("--crowds", "runs with transactions have crowds and adds too"),
        [Feature.Watches] = Of("--watches", "clients watch keys and prefixes"),
        [Feature.Followers] = Of("--followers", "runs with watches have continuous backups too"),
        [Feature.Batches] = Of("--batches", "clients send batches too"),
        [Feature.Windows] = Of("--windows", "some plain writes have a window"),
        [Feature.Members] = Of("--change-members", "nodes come, go and lose their data"),
        [Feature.Calm] = Of("--calm", "members are fixed, and only one fails at a time"),
        [Feature.Zones] = Of("--zones", "the nodes have zones, and whole zones fail"),
        [Feature.Async] = Of("--async", "the nodes have async durability"),
        [Feature.Snapshot] = Of("--snapshot", "the ring is founded from a snapshot"),
        [Feature.OldBackups] = Of("--old-backups", "new members bring old backups"),
        [Feature.Lasting] = Of("--lasting", "a disk of fixed members stays broken for long"),
        [Feature.SmallLimits] = Of("--small-limits", "the nodes' limits and capacities shrink"),
        [Feature.Ambushes] = Of("--ambushes", "faults wait for steps of the code, such as a save"),
        [Feature.Storms] = Of("--storms", "requests crowd into times when all links delay and lose messages"),
        [Feature.Laggards] = Of("--laggards", "steady writes meet slow disks; only --set applies"),
        [Feature.Vetoes] = Of("--vetoes", "transactions miss two nodes; only --nodes and --set apply"),
        [Feature.Leases] = Of("--leases", "leases meet suspended nodes; only --nodes and --set apply"),
    };

    public static Dictionary<Feature, bool> GivenIn(ParseResult parsed) => All
        .Where(option => parsed.GetValue(option.Value) is not null)
        .ToDictionary(option => option.Key, option => parsed.GetValue(option.Value) == true);

    private static Option<bool?> Of(string name, string whether) =>
        new(name) { Description = $"whether {whether} [default: drawn]" };
}
