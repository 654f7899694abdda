namespace KvSimulation.Plans;

/// <summary>Draws the limits that a run shrinks. Each is drawn alone, since one small limit may hide another.</summary>
internal static class DrawnLimits
{
    /// <summary>Begins the keys of limits that have no setting, or whose setting allows no such value.</summary>
    public const string Prefix = "akka.simulation.limits.";

    private const double Share = 0.6;

    /// <summary>Clients write values of three to eight bytes.</summary>
    private static readonly Limit SmallValue = new(Prefix + "small-value", "0", "0", "5");

    private static readonly Limit ShownVersions = new(Prefix + "shown-versions", "1", "2", "8");
    private static readonly Limit PromisedBallots = new(Prefix + "promised-ballots", "1");

    private static readonly Limit[] Anywhere =
    [
        SmallValue,
        new(Prefix + "searched-value", "1"),
        ShownVersions,
        PromisedBallots,
        new(Prefix + "group-bytes", "48", "256"),
        new(Prefix + "batch-steps", "1", "3"),
        new(Prefix + "busy-keys", "1"),
        new(Prefix + "expiry-page", "1", "3"),
        new(Prefix + "stamp-page", "1", "1", "128"),
        new(Prefix + "provisional-keys", "1", "4"),
        new(Prefix + "hinted-keys", "1", "4"),
        new(Prefix + "narrowing-page", "1"),
        new(Prefix + "watch-reads", "1", "2"),
        new(Prefix + "skipped-hints", "1"),
        new(Prefix + "sweep-page", "1", "4"),
        new(Prefix + "row-finders", "1", "2"),
        new(Prefix + "in-flight", "1024", "16384"),
        new(Prefix + "page-cache", "1", "1024"),
        new("kv.storage.version-cache", "0", "1KiB"),
        new("kv.storage.sweep-batch", "1", "3"),
        new("kv.replication.max-bytes-in-flight-per-peer", "512", "4KiB"),
        new("kv.hints.max-waiting", "1KiB"),
        new("kv.repair.batch-size", "1", "128"),
    ];

    /// <summary>These cost further syncs or round trips, for which slow hardware has no time.</summary>
    private static readonly Limit[] OnQuickHardware =
    [
        new(Prefix + "memtable-size", "1024", "4096"),
        new(Prefix + "group-size", "1", "128"),
        new("kv.storage.group-delay", "0ms", "5ms"),
        new("kv.storage.flush-batch", "3", "16"),
        new("kv.storage.flush-batch-size", "128"),
        // A quarter of it is the limit of transactions' steps.
        new("kv.replication.max-in-flight-per-peer", "8", "16"),
        new("kv.hints.batch", "1", "3"),
        new("kv.repair.batch", "2", "8"),
        new(Prefix + "restamp-page", "1", "2"),
        new(Prefix + "range-page", "1", "4"),
        new(Prefix + "resolved-intents", "1", "2"),
        new(Prefix + "change-scan", "4", "16"),
        new(Prefix + "change-page", "2", "8"),
        new(Prefix + "change-page-bytes", "32", "128"),
        new(Prefix + "backfill-page", "1", "2", "8"),
    ];

    /// <summary>
    /// These give up a request's progress beside a slow or faulty node. Where members change, that is not judged.
    /// </summary>
    private static readonly Limit[] WithoutProgress =
    [
        new(Prefix + "arrival-window", "1", "2"),
        new(Prefix + "expiry-step", "2", "8"),
        new("kv.replication.timeouts-to-open", "1", "2"),
        new("kv.replication.hedge-budget", "0", "0.01"),
        new("kv.conditions.close-after", "50ms"),
        new("kv.conditions.patience", "1ms", "10ms"),
        new("kv.conditions.max-pause", "4ms"),
    ];

    public static IReadOnlyList<string> Of(RunOptions run)
    {
        var isQuick = !run.Latencies.IsSlow;
        Limit[] limits =
        [
            .. Anywhere,
            .. isQuick ? OnQuickHardware : [],
            .. isQuick && run.Members is not null ? WithoutProgress : [],
        ];
        // Only large values are charged, deferred, or refused by a link.
        var needsLargeValues = (run.Refusals & (RefusalKinds.Memory | RefusalKinds.Links)) != 0;
        return
        [
            .. limits.Where(limit => (needsLargeValues && limit == SmallValue)
                    || (run.HasSmallLimits && new SimulationRandom(run.Seed, $"shrinks {limit.Key}").Chance(Share)))
                .Select(limit => limit.Draw(run.Seed)),
        ];
    }

    /// <summary>Whether a partition may forget a version or a ballot while a write of its time is under way.</summary>
    public static bool AreForgetful(RunOptions run) => run.Drawn.Concat(run.Set).Any(assignment =>
        assignment.StartsWith(ShownVersions.Key, StringComparison.Ordinal)
        || assignment.StartsWith(PromisedBallots.Key, StringComparison.Ordinal));

    private sealed record Limit(string Key, params string[] Values)
    {
        public string Draw(ulong seed) => $"{Key} = {Values[new SimulationRandom(seed, Key).Next(Values.Length)]}";
    }
}
