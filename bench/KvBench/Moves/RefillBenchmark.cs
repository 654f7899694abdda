using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ConsoleTables;
using KvBench.OpenLoop;
using KvBench.Storage;

namespace KvBench.Moves;

/// <summary>
/// How fast one of three nodes is refilled after the loss of its folder: in an idle ring, and under a steady load, half
/// PUT and half GET. The time runs from the start of its process until it is ready.
/// </summary>
/// <param name="rate">Requests a second.</param>
internal sealed partial class RefillBenchmark(string root, DataSet data, double rate, string[] settings)
{
    private const int Partitions = 256;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    private readonly RequestMix _mix = new(puts: 0.5);
    private readonly ConsoleTable _table =
        Markdown.Table("phase", "s", "MB/s", "MB/s, second half", "p50 ms", "p99 ms", "errors");

    public async Task<string> Run()
    {
        using var ring = new OperatedRing(root, settings);
        await ring.Start(3, data);
        var node = ring.Nodes[2];
        await Empty(node);
        Add("refill, idle", await Refill(node), []);

        using var load = new PacedLoad(ring.Url, connections: 64);
        load.Run(_mix, rate, WarmUp);
        Add("load alone", null, load.Run(_mix, rate, Quiet));
        await Empty(node);
        var (refill, exchanges) = (Refill(node), new List<Exchange>());
        while (!refill.IsCompleted)
            exchanges.AddRange(load.Run(_mix, rate, Window));
        Add("refill under load", await refill, exchanges);
        return _table.ToMarkDownString();
    }

    private static async Task Empty(StorageNode node)
    {
        await node.End(Signal.Kill);
        Directory.Delete(node.Data, recursive: true);
    }

    private static async Task<Refilled> Refill(StorageNode node)
    {
        var clock = Stopwatch.StartNew();
        node.Start();
        await node.Server.WaitUntilAnswering("/health/live");
        using var http = new HttpClient { BaseAddress = node.Server.Url };
        (TimeSpan At, int Left)? half = null;
        while (await PartitionsLeft(http) is > 0 and var left)
        {
            if (left <= Partitions / 2)
                half ??= (clock.Elapsed, left);
            await Task.Delay(Poll);
        }

        var took = clock.Elapsed;
        var copied = (await http.GetStringAsync("/metrics")).Split('\n')
            .Single(line => line.StartsWith("kv_repair_copied_bytes_total ", StringComparison.Ordinal));
        var megabytes = double.Parse(copied.Split(' ')[1], CultureInfo.InvariantCulture) / 1e6;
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

    private void Add(string phase, Refilled? refill, List<Exchange> exchanges) => _table.AddRow(
        phase, $"{refill?.Seconds:F1}", $"{refill?.Rate:F1}", $"{refill?.LateRate:F1}", Latency(exchanges, 0.5),
        Latency(exchanges, 0.99), exchanges.Count(exchange => exchange.Status is not (200 or 201)));

    private static string Latency(List<Exchange> exchanges, double share) =>
        exchanges.Count == 0 ? "" : $"{Timeline.Percentile(exchanges, share):F1}";

    [GeneratedRegex(@"(?<count>\d+) partitions? left")]
    private static partial Regex Left();

    /// <param name="Rate">MB a second.</param>
    /// <param name="LateRate">In the second half, when the process has started and its code is compiled.</param>
    private sealed record Refilled(double Seconds, double Rate, double? LateRate);
}
