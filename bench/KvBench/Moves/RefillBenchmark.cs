using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ConsoleTables;

namespace KvBench.Moves;

/// <summary>
/// How fast one of three nodes is refilled after the loss of its folder: in an idle ring, and under a steady load, half
/// PUT and half GET. The time runs from the start of its process until it is ready.
/// </summary>
/// <param name="rate">Requests a second.</param>
internal sealed partial class RefillBenchmark(DataSet data, double rate, string[] settings)
{
    private const int Partitions = 256;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan WarmUp = Scale.Seconds(10);
    private static readonly TimeSpan Quiet = Scale.Seconds(5);

    private readonly ConsoleTable _table =
        Markdown.Table("phase", "s", "MB/s", "MB/s, second half", "p50 ms", "p99 ms", "errors");

    public async Task<string> Run()
    {
        await using var ring = new NodeRing(3, settings);
        await ring.Start();
        await ring.Fill(data);
        Add("refill, idle", await Refill(ring), null);

        var busy = new DataSet(Math.Min(data.Count, DataSet.Usual.Count));
        using var load = new PacedLoad(servers: 1, ring.Connect, busy.Mix("steady", puts: 0.5));
        await load.Run(rate, WarmUp);
        var alone = await load.Run(rate, Quiet);
        var refill = Refill(ring);
        var meanwhile = await load.Run(rate, refill);
        await load.Finish();
        Add("load alone", null, alone);
        Add("refill under load", await refill, meanwhile);
        return _table.ToMarkDownString();
    }

    private static async Task<Refilled> Refill(NodeRing ring)
    {
        await ring.Wipe(2);
        var node = ring.Nodes[2];
        var clock = Stopwatch.StartNew();
        ring.Cluster.Launch(node);
        await Eventually.Holds(() => node.Process.Output.Contains("Listening on"), "the emptied node listening");
        using var http = new HttpClient { BaseAddress = node.Url };
        (TimeSpan At, int Left)? half = null;
        while (await PartitionsLeft(http) is > 0 and var left)
        {
            if (left <= Partitions / 2)
                half ??= (clock.Elapsed, left);
            await Task.Delay(Poll);
        }

        var took = clock.Elapsed;
        var megabytes = await Ring.Metric(node.Url, "kv_repair_copied_bytes_total") / 1e6;
        return new Refilled(
            took.TotalSeconds, megabytes / took.TotalSeconds,
            megabytes * half?.Left / Partitions / (took - half?.At)?.TotalSeconds);
    }

    /// <returns>0 when the node is ready.</returns>
    private static async Task<int> PartitionsLeft(HttpClient http)
    {
        using var answer = await http.GetAsync("/health/ready");
        return answer.IsSuccessStatusCode ? 0
            : Left().Match(await answer.Content.ReadAsStringAsync()) is { Success: true } left
                ? int.Parse(left.Groups["count"].Value, CultureInfo.InvariantCulture)
                : Partitions;
    }

    private void Add(string phase, Refilled? refill, Timeline? load) => _table.AddRow(
        phase, $"{refill?.Seconds:F1}", $"{refill?.Rate:F1}", $"{refill?.LateRate:F1}", $"{load?.Latency(50):F1}",
        $"{load?.Latency(99):F1}", $"{load?.Failed}");

    [GeneratedRegex(@"(?<count>\d+) partitions? left")]
    private static partial Regex Left();

    /// <param name="Rate">MB a second.</param>
    /// <param name="LateRate">In the second half, when the process has started and its code is compiled.</param>
    private sealed record Refilled(double Seconds, double Rate, double? LateRate);
}
