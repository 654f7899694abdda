using Calibration;

namespace KvBench.Batches;

/// <summary>
/// Stores small entries on three nodes, in batches and singly. A batch runs 32 puts at once, so 2 and 16 connections
/// with batches have as many puts in flight as 64 and 512 without.
/// </summary>
internal sealed class BatchBenchmark(string root, TimeSpan window, int rounds)
{
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);
    private static readonly Load Usual = new("put", 64);

    private static readonly Load[] Loads =
        [new("put", 1), new("batch", 1), Usual, new("batch", 2), new("put", 512), new("batch", 16)];

    public async Task<string> Run()
    {
        using var ring = new Cluster(root);
        await ring.StartNodes(3);
        Console.WriteLine("warming up");
        await Measure(ring.Nodes, Usual, WarmUp);
        await Measure(ring.Nodes, Loads[^1], WarmUp);
        var runs = Loads.ToDictionary(load => load, _ => new List<Sample>());
        foreach (var load in Enumerable.Repeat(Loads, rounds).SelectMany(round => round))
            runs[load].Add(await Measure(ring.Nodes, load, window));

        var table = Markdown.Table(
            "load", "connections", "entries/s", "times PUT on 64", "us of processor time an entry", "p50 ms", "errors");
        foreach (var (load, samples) in runs)
        {
            var rate = samples.Average(sample => sample.Rate);
            table.AddRow(
                load.Script, load.Connections, $"{rate:N0}", $"{rate / runs[Usual].Average(sample => sample.Rate):F2}",
                $"{samples.Average(sample => sample.Microseconds):N0}", $"{samples.Average(sample => sample.P50):F1}",
                samples.Sum(sample => sample.Errors));
        }

        return $"{table.ToMarkDownString()}\n"
            + $"Cache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.\n";
    }

    /// <summary>A batch gets 200 even if its puts fail, so failures are read from the node's metrics.</summary>
    private static async Task<double> FailedPuts(Server node) =>
        await node.Metric("kv_requests_total{operation=\"put\",outcome=\"failed\"}")
        + await node.Metric("kv_requests_total{operation=\"put\",outcome=\"refused\"}");

    private async Task<Sample> Measure(IReadOnlyList<Server> nodes, Load load, TimeSpan length)
    {
        var (failedBefore, before) = (await FailedPuts(nodes[0]), nodes.Sum(node => node.Processor.TotalMicroseconds));
        var run = await Wrk.With(root, load.Connections).Over(load.Connections).Run(load.Script, nodes[0].Url, length);
        var used = nodes.Sum(node => node.Processor.TotalMicroseconds) - before;
        var failed = run.StatusErrors * load.Size + (load.Size > 1 ? await FailedPuts(nodes[0]) - failedBefore : 0);
        var stored = run.Requests * load.Size - failed;
        return new Sample(
            run.RequestsPerSecond * stored / run.Requests, used / stored, run.P50, failed + run.SocketErrors);
    }

    private sealed record Load(string Script, int Connections)
    {
        public int Size => Script == "batch" ? 100 : 1;
    }

    private sealed record Sample(double Rate, double Microseconds, double P50, double Errors);
}
