using ConsoleTables;

namespace KvBench.Storage;

/// <summary>
/// Measures the store with growing data sets, in turn with a store that holds everything in memory and never flushes.
/// Only the ratios carry over to other machines.
/// </summary>
/// <param name="tenTimes">Whether memtables and caches get a tenth of the data's size, or their defaults.</param>
internal sealed class StorageBenchmark(int nodes, int connections, TimeSpan turn, int rounds, bool tenTimes)
{
    private static readonly TimeSpan Compacting = Scale.Seconds(300);

    /// <summary>These settings put the limits out of the load's reach.</summary>
    private static readonly string[] InMemory =
    [
        "kv.storage.memtable-size=2047MiB", "kv.storage.flush-after-events=2147483647", "kv.storage.flush-interval=1h",
    ];

    private readonly ConsoleTable _speeds = Markdown.Table(
        "entries", "load", "in memory /s", "/s", "ratio", "in memory us", "us", "p50 ms", "p99 ms", "errors");

    private readonly ConsoleTable _needs = Markdown.Table(
        "entries", "data MB", "disk MB", "per live byte", "resident MiB", "ready after TERM s", "KILL s");

    public async Task<string> Run(IEnumerable<DataSet> sizes)
    {
        foreach (var data in sizes)
        {
            var cached = data with { Count = Scale.Count(10_000) };
            await using var reference = new NodeRing(nodes, InMemory);
            await using var ring = new NodeRing(nodes, tenTimes ? ATenthOf(data) : []) { SettlingLimit = Compacting };
            await Prepare(reference, cached);
            await Prepare(ring, data);
            await Compare(reference, cached.Puts, ring, data.Puts);
            await Compare(reference, cached.Gets, ring, data.Gets);
            await Restart(ring, data);
        }

        return $"{_speeds.ToMarkDownString()}\n{_needs.ToMarkDownString()}";
    }

    private static string[] ATenthOf(DataSet data)
    {
        var memory = data.LiveBytes() / 10;
        return
        [
            $"kv.storage.memtable-size={memory / 2}",
            $"kv.storage.page-cache={Math.Max(memory / 5, 1 << 20)}",
            $"kv.storage.entry-cache={memory * 3 / 20}",
            $"kv.storage.version-cache={memory * 3 / 20}",
        ];
    }

    private async Task Prepare(Ring ring, DataSet data)
    {
        Console.WriteLine($"filling {data.Count:N0} keys and warming up");
        await ring.Start();
        await ring.Fill(data);
        await ring.Load(data.Mix("warm-up", puts: 0.5) with { Callers = connections }, Task.Delay(Scale.Seconds(30)));
        await ring.Settle();
    }

    private async Task Compare(Ring reference, Workload cachedLoad, Ring ring, Workload load)
    {
        var (cached, tally) = (new Tally(), new Tally());
        for (var round = 1; round <= rounds; round++)
        {
            await reference.Measure(cachedLoad with { Callers = connections }, turn, cached);
            await ring.Measure(load with { Callers = connections }, turn, tally);
        }

        var best = cached.Total.SustainedRate;
        var rate = tally.Total.SustainedRate;
        _speeds.AddRow(
            $"{load.Data?.Count:N0}", load.Title, $"{best:N0}", $"{rate:N0}", $"{rate / best:F2}",
            $"{cached.Total.ServerTime:F0}", $"{tally.Total.ServerTime:F0}", $"{tally.Latency(50):F1}",
            $"{tally.Latency(99):F1}", tally.Failed);
    }

    /// <summary>The files are measured after a stop, which flushes the memory to them.</summary>
    private async Task Restart(NodeRing ring, DataSet data)
    {
        var node = ring.Nodes[0];
        var memory = ring.Mebibytes;
        var live = data.LiveBytes() / 1e6;
        await node.Stop();
        var disk = new DirectoryInfo(node.DataFolder).EnumerateFiles("*", SearchOption.AllDirectories)
            .Sum(file => file.Length) / 1e6;
        var afterStop = await ring.Cluster.Restart(node);
        await ring.Load(data.Puts with { Callers = connections }, KillSoon());
        var afterKill = await ring.Cluster.Restart(node);
        _needs.AddRow(
            $"{data.Count:N0}", $"{live:F1}", $"{disk:F1}", $"{disk / live:F2}", $"{memory:F0}",
            $"{afterStop.TotalSeconds:F1}", $"{afterKill.TotalSeconds:F1}");

        async Task KillSoon()
        {
            await Task.Delay(Scale.Seconds(5));
            await node.Kill();
        }
    }
}
