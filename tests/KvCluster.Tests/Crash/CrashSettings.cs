namespace KvCluster.Tests.Crash;

/// <summary>How long the crash tests run: a quick version in the suite, a long one by environment variables.</summary>
internal static class CrashSettings
{
    /// <summary>What a node is started with: it flushes and trims all the time.</summary>
    public static string[] RestlessStorage { get; } =
    [
        "--set", "kv.storage.memtable-size=64KiB",
        "--set", "kv.storage.flush-after-events=150",
        "--set", "kv.storage.flush-interval=100ms",
        "--set", "kv.storage.page-cache=1MiB",
        "--set", "kv.log.level=warning",
    ];

    /// <summary>The fewest kills of a run; <c>KV_CRASH_KILLS</c>.</summary>
    public static int Kills { get; } = LongRun.Number("KV_CRASH_KILLS", 4);

    /// <summary>What the moments of the kills follow from; <c>KV_CRASH_SEED</c>.</summary>
    public static int Seed { get; } = LongRun.Number("KV_CRASH_SEED", 1);
}
