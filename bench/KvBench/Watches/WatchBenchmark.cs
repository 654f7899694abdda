using System.Diagnostics;
using ConsoleTables;

namespace KvBench.Watches;

/// <summary>
/// Writes through the first of three nodes and watches on the second. Each kind of watch gets a new ring, since a
/// process keeps the memory that it has once needed. A young node's own load keeps falling, so costs are compared with
/// a control ring of the same age, in the same window.
/// </summary>
internal sealed class WatchBenchmark(TimeSpan window, int writes, int idle)
{
    /// <summary>Lets the work of starting subside before CPU time is counted.</summary>
    private static readonly TimeSpan Settling = Scale.Seconds(20);

    private readonly ConsoleTable _latencies = Markdown.Table("watch", "idle watches", "p50 ms", "p90 ms", "max ms");

    private readonly ConsoleTable _costs = Markdown.Table(
        "watch", "node", "% of a core without", "with", "added %", "resident MB without", "with", "added MB");

    public async Task<string> Run(IEnumerable<WatchKind> kinds)
    {
        foreach (var kind in kinds)
            await Measure(kind);
        return "From sending a PUT to its watcher on another node:\n\n"
            + $"{_latencies.ToMarkDownString()}\n"
            + $"{idle:N0} idle watches:\n\n{_costs.ToMarkDownString()}";
    }

    private async Task Measure(WatchKind kind)
    {
        Console.WriteLine($"measuring: {kind}");
        await using var ring = new NodeRing();
        await using var control = new NodeRing();
        await Task.WhenAll(ring.Start(), control.Start());
        using var writing = new HttpClient { BaseAddress = ring.Nodes[0].Url };
        using var watching = new HttpClient { BaseAddress = ring.Nodes[1].Url, Timeout = Timeout.InfiniteTimeSpan };
        await TimeWrites(writing, watching, kind, beside: 0);

        var watchers = new List<Watcher>();
        foreach (var group in Enumerable.Range(0, idle).Chunk(100))
        {
            watchers.AddRange(group.Select(i => new Watcher(watching, kind, $"idle/{i}/")));
            await Task.WhenAll(watchers.TakeLast(group.Length).Select(watcher => watcher.Opened()));
        }

        var usage = await Task.WhenAll(UsageOf(control.Processes), UsageOf(ring.Processes));
        foreach (var (node, (bare, watched)) in usage[0].Zip(usage[1]).Index().Skip(1))
        {
            _costs.AddRow(
                kind, node == 1 ? "serving" : "other",
                $"{bare.Percent:F1}", $"{watched.Percent:F1}", $"{watched.Percent - bare.Percent:F1}",
                $"{bare.Megabytes:F0}", $"{watched.Megabytes:F0}", $"{watched.Megabytes - bare.Megabytes:F0}");
        }

        await TimeWrites(writing, watching, kind, beside: idle);
        await Task.WhenAll(watchers.Select(watcher => watcher.DisposeAsync().AsTask()));
    }

    private async Task TimeWrites(HttpClient writing, HttpClient watching, WatchKind kind, int beside)
    {
        var key = $"timed/{Guid.NewGuid()}";
        var times = new List<double>();
        await using var watcher = new Watcher(watching, kind, key);
        await watcher.Opened();
        while (times.Count < writes)
        {
            // A write that followed its predecessor's event at once would always meet the same phase of the polling.
            await Task.Delay(Random.Shared.Next(50, 100));
            var clock = Stopwatch.StartNew();
            using var answer = await writing.PutAsync($"/v0/entity?id={key}", new StringContent("value"));
            await watcher.Sees(answer.EnsureSuccessStatusCode().Headers.ETag!.Tag.Trim('"'));
            times.Add(clock.Elapsed.TotalMilliseconds);
        }

        times.Sort();
        _latencies.AddRow(kind, beside, $"{times[writes / 2]:F0}", $"{times[writes * 9 / 10]:F0}", $"{times[^1]:F0}");
    }

    private async Task<(double Percent, double Megabytes)[]> UsageOf(IEnumerable<ChildProcess> nodes)
    {
        await Task.Delay(Settling);
        var before = nodes.Select(node => node.Processor).ToList();
        var clock = Stopwatch.StartNew();
        await Task.Delay(window);
        return [.. nodes.Zip(before, (node, was) => (100 * (node.Processor - was) / clock.Elapsed, node.Memory / 1e6))];
    }
}
