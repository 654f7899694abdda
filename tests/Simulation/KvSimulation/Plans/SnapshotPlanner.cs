using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws requests for keys that share one slot of the version cache. They are mostly reads, so that some of the keys
/// still have the snapshot's version while others are overwritten.
/// </summary>
internal sealed class SnapshotPlanner(RunOptions options)
    : OperationPlanner(options, "colliding keys", firstNumber: 40_000_000, TotalRate / options.Clients)
{
    /// <summary>Operations of all clients in a second.</summary>
    private const double TotalRate = 6;

    private static readonly Lazy<string[]> Colliding = new(() =>
        [.. Enumerable.Range(0, int.MaxValue).Select(number => $"slot{number}").Where(HasFirstTag).Take(16)]);

    /// <summary>One shard with one set of versions, so that the tag alone chooses a key's slot.</summary>
    public static IReadOnlyList<string> TinyCaches { get; } =
        ["kv.storage.entry-cache = 256", "kv.storage.version-cache = 160"];

    public static IReadOnlyList<string> Keys => Colliding.Value;

    protected override OperationKind DrawKind() => Chance.Chance(0.3) ? base.DrawKind() : OperationKind.Get;

    protected override string DrawKey() => Keys[Chance.Next(Keys.Count)];

    /// <summary>These are the bits that the <see cref="KvNode.Storage.Cache.VersionTable"/> takes as a tag.</summary>
    private static bool HasFirstTag(string key) => (ushort)(Key.Of(key).Hash >> 40) == 1;
}
