using System.Diagnostics;
using ConsoleTables;

namespace KvBench.Outage;

/// <summary>
/// Three nodes under full write load through the first one. The third is killed, comes back after a while, and gets
/// what it has missed.
/// </summary>
/// <param name="length">How long it is down.</param>
internal sealed class OutageBenchmark(Workload puts, TimeSpan length)
{
    private static readonly TimeSpan Healthy = Scale.Seconds(30);

    private readonly ConsoleTable _table = Markdown.Table(
        "phase", "s", "requests/s", "p50 ms", "p99 ms", "max ms", "errors", "hints left", "MiB of the first node");

    public async Task<string> Run()
    {
        await using var ring = new NodeRing();
        await ring.Start();
        await ring.Load(puts, Task.Delay(Healthy));
        await Phase(ring, "before", Task.Delay(Healthy));
        await ring.Kill(2);
        await Phase(ring, "outage", Task.Delay(length));
        await Phase(ring, "until it is ready", ring.Start());
        await Phase(ring, "until it has its hints", Delivery(ring));
        await Phase(ring, "after", Task.Delay(Healthy));
        return _table.ToMarkDownString();
    }

    private static Task<double> Hints(NodeRing ring) =>
        Ring.Metric(ring.Nodes[0].Url, $"kv_hints_pending{{peer=\"{ring.Nodes[2].Address}\"}}");

    /// <summary>If it takes too long, the table shows the hints that are left.</summary>
    private async Task Delivery(NodeRing ring)
    {
        var clock = Stopwatch.StartNew();
        var limit = 4 * length + TimeSpan.FromMinutes(1);
        while (await Hints(ring) > 0 && clock.Elapsed < limit)
            await Task.Delay(TimeSpan.FromMilliseconds(250));
    }

    private async Task Phase(NodeRing ring, string name, Task end)
    {
        Console.WriteLine(name);
        var tally = await ring.Load(puts, end);
        _table.AddRow(
            name, $"{tally.Total.Length.TotalSeconds:F1}", $"{tally.Total.Rate:N0}", $"{tally.Latency(50):F1}",
            $"{tally.Latency(99):F1}", $"{tally.Latency(100):F0}", tally.Failed, $"{await Hints(ring):N0}",
            ring.ProcessOf(0).Memory >> 20);
    }
}
