using System.Globalization;
using Calibration;

namespace KvBench.Storage;

/// <summary>
/// Measures the store with growing data sets, in turn with a store that holds everything in memory and never flushes.
/// Only the ratios carry over to other machines.
/// </summary>
internal sealed class StorageBenchmark(StorageOptions options, string root)
{
    private const long ReferenceEntries = 10_000;
    private const int WarmUpSeconds = 15;
    private const int KillAfterSeconds = 5;

    /// <summary>These settings put the limits out of the load's reach.</summary>
    private static readonly string[] InMemory =
    [
        "kv.storage.memtable-size=2047MiB", "kv.storage.flush-after-events=2147483647", "kv.storage.flush-interval=1h",
    ];

    private readonly StorageTable _table = new();

    public async Task<string> Run()
    {
        foreach (var entries in options.Entries)
            _table.Add(await Measure(new DataSet(entries, options.ValueSize)));
        return _table.ToMarkdown() + string.Create(CultureInfo.InvariantCulture,
            $"\nCache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.\n");
    }

    private async Task<SizeResult> Measure(DataSet data)
    {
        var result = new SizeResult(data);
        using var reference = await StartRing(InMemory, data with { Count = ReferenceEntries });
        using var subject = await StartRing(SettingsFor(data), data);
        await reference.Fill();
        Console.WriteLine($"filling {data.Count:N0} keys, {data.LiveBytes:N0} bytes");
        result.FillPerSecond = await subject.Fill();
        Console.WriteLine($"  {result.FillPerSecond:N0}/s");
        await WarmUp(reference);
        await WarmUp(subject);
        for (var round = 1; round <= options.Windows.Rounds; round++)
        {
            foreach (var load in new[] { "put", "get" })
            {
                result.Reference[load].Add(await reference.Measure(load, options.Windows.Seconds));
                result.Subject[load].Add(await subject.Measure(load, options.Windows.Seconds));
            }
        }

        result.Memory = subject.First.Server.Memory;
        await Restart(subject, result);
        return result;
    }

    private Task<StorageRing> StartRing(IReadOnlyList<string> settings, DataSet data) =>
        StorageRing.Start(root, options.Nodes, settings, data, options.Windows.Connections);

    private string[] SettingsFor(DataSet data)
    {
        if (!options.TenTimes)
            return [];
        var memory = data.LiveBytes / 10;
        return
        [
            $"kv.storage.memtable-size={memory / 2}",
            $"kv.storage.page-cache={Math.Max(memory / 5, 1 << 20)}",
            $"kv.storage.entry-cache={memory * 3 / 20}",
            $"kv.storage.version-cache={memory * 3 / 20}",
        ];
    }

    private static async Task WarmUp(StorageRing ring)
    {
        await ring.Load("put", WarmUpSeconds);
        await ring.Load("get", WarmUpSeconds);
        await ring.Settle();
    }

    private static async Task Restart(StorageRing ring, SizeResult result)
    {
        await ring.First.End(Signal.Terminate);
        result.DiskBytes = ring.First.DiskBytes;
        result.ReadyAfterStop = await ring.First.StartAndWait();
        var load = ring.Load("put", KillAfterSeconds + 1);
        await Task.Delay(TimeSpan.FromSeconds(KillAfterSeconds));
        await ring.First.End(Signal.Kill);
        await load;
        result.ReadyAfterKill = await ring.First.StartAndWait();
    }
}
