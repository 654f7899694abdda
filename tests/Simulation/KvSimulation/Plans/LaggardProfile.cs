using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws runs in which a healthy node gets a steady stream of writes, of which some need a slow disk. Those fill its
/// admission window, which the few requests of other runs never do. The check of progress judges the rest.
/// </summary>
internal static class LaggardProfile
{
    /// <summary>So many that a key's write has ended before its next one is due.</summary>
    private const int Keys = 160;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(15);
    private static readonly TimeSpan LoadFrom = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SlowFrom = TimeSpan.FromSeconds(3);

    private static readonly string[] Settings = ["kv.cluster.enabled = off", "kv.storage.flush-after-events = 10000"];

    /// <param name="disks">Two slow disks doom some keys, and one delays the writes to all; null = drawn.</param>
    /// <param name="set">Keys of the nodes' configuration.</param>
    public static Plan Of(ulong seed, int? disks = null, string[]? set = null)
    {
        var chance = new SimulationRandom(seed, "laggards");
        var drawn = 1 + chance.Next(2);
        var slow = disks ?? drawn;
        var options = new RunOptions
        {
            Seed = seed,
            Length = TimeSpan.FromSeconds(11),
            Nodes = slow > 1 ? 5 : 3,
            Clients = Keys,
            Faults = FaultKinds.Disk,
            Conditions = ConditionUse.Mixed,
            HasBatches = chance.Chance(0.3),
            Set = [.. Settings, .. set ?? []],
        };
        var trouble = chance.Chance(slow > 1 ? 0.7 : 0.3) ? DiskTroubleKind.Crawls : DiskTroubleKind.Slow;
        List<PlanElement> elements =
        [
            .. Enumerable.Range(1, slow).Select(
                node => new PlannedFault(-node, SlowFrom, options.Length - SlowFrom, new DiskTrouble(node, trouble))),
            .. Writes(options, chance, shareOfAll: slow > 1 ? 0 : 0.5),
        ];
        return new Plan(options, [.. elements.OrderBy(element => element.At)]);
    }

    /// <param name="shareOfAll">The share of the writes that wait for all replicas.</param>
    private static IEnumerable<PlannedOperation> Writes(RunOptions options, SimulationRandom chance, double shareOfAll)
    {
        var size = chance.Chance(0.7) ? MemoryBudget.SmallValue : 2 * MemoryBudget.SmallValue;
        var together = options.HasBatches ? 4 : 1;
        var condition = chance.Chance(0.25) ? PlannedCondition.LatestTag : PlannedCondition.None;
        for (var first = 0; LoadFrom + (first * Interval) < options.Length; first += together)
        {
            var needsAll = chance.Chance(shareOfAll);
            var quorum = needsAll ? new Quorum(options.Copies, options.Copies) : Quorum.Majority(options.Copies);
            for (var number = first; number < first + together; number++)
            {
                yield return new PlannedOperation(
                    number, LoadFrom + (first * Interval), first % Keys, Node: 0, OperationKind.Put,
                    $"cold{number % Keys}", quorum, options.Timeout, 3 * options.Timeout, Retries: 0)
                {
                    Value = $"{number}.0".PadRight(size, '_'),
                    Condition = needsAll ? PlannedCondition.None : condition,
                    Batch = options.HasBatches ? first : null,
                };
            }
        }
    }
}
