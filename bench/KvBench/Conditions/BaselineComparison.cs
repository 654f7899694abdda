namespace KvBench.Conditions;

/// <summary>The processor time of plain PUT and GET, in turn with a ring of another build.</summary>
/// <param name="length">How long each ring is measured under each load.</param>
internal sealed class BaselineComparison(string root, TimeSpan length)
{
    private const int Keys = 10_000;
    private const int Connections = 64;

    /// <summary>How long the runtime takes under load to optimize the hot code.</summary>
    private static readonly TimeSpan Compiling = TimeSpan.FromSeconds(15);

    /// <summary>The shortest that wrk takes, so that both rings meet the same speed of the machine.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    private static readonly string[] Loads = ["put", "get"];

    private readonly Wrk _wrk = Wrk.With(
        root, Connections, new Dictionary<string, string> { ["KV_KEYS"] = $"{Keys}" });

    /// <param name="build">The other build's <c>KvNode.dll</c>.</param>
    public async Task<string> Run(Cluster ring, string build)
    {
        using var baseline = new Cluster(root) { Build = build };
        await baseline.StartNodes(ring.Nodes.Count);
        await WarmUp(baseline.Nodes[0].Url);
        await WarmUp(ring.Nodes[0].Url);
        var table = Markdown.Table(
            "plain load", "us of processor time", "baseline", "ratio", "its standard error", "errors");
        foreach (var load in Loads)
        {
            var pairs = new List<(LoadResult Ours, LoadResult Theirs)>();
            while (pairs.Count * Window < length)
                pairs.Add((await Measure(load, ring), await Measure(load, baseline)));
            var (ours, theirs) = (Mean(pairs.Select(pair => pair.Ours)), Mean(pairs.Select(pair => pair.Theirs)));
            var error = StandardError(pairs.ConvertAll(pair => pair.Ours.Microseconds / pair.Theirs.Microseconds));
            table.AddRow(
                load.ToUpperInvariant(), $"{ours:F0}", $"{theirs:F0}", $"{ours / theirs:F2}",
                $"{error:F2}", pairs.Sum(pair => Errors(pair.Ours) + Errors(pair.Theirs)));
        }

        return table.ToMarkDownString();
    }

    private static double Mean(IEnumerable<LoadResult> runs) => runs.Average(run => run.Microseconds);

    private static double StandardError(List<double> samples)
    {
        var mean = samples.Average();
        return Math.Sqrt(samples.Sum(sample => Math.Pow(sample - mean, 2)) / (samples.Count - 1) / samples.Count);
    }

    private static long Errors(LoadResult run) => run.StatusErrors + run.SocketErrors;

    private async Task WarmUp(Uri node)
    {
        Console.WriteLine($"filling and warming up {node}");
        await Filler.Fill(node, Connections, Keys);
        foreach (var load in Loads)
            await _wrk.Run(load, node, Compiling);
    }

    private async Task<LoadResult> Measure(string load, Cluster ring)
    {
        var before = ring.Nodes.Sum(node => node.Processor.TotalMicroseconds);
        var result = await _wrk.Run(load, ring.Nodes[0].Url, Window);
        var spent = ring.Nodes.Sum(node => node.Processor.TotalMicroseconds) - before;
        return result with { Microseconds = spent / result.Requests };
    }
}
