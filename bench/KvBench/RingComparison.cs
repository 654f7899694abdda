namespace KvBench;

/// <summary>
/// The processor time of plain PUT and GET on two rings. They take turns from the warm-up on, and alternate in going
/// first: a ring that had rested while the other warmed up would have finished its compiling and flushing unmeasured.
/// </summary>
/// <param name="window">One turn, in whole seconds; short, so that both rings meet the same machine speed.</param>
/// <param name="warmUp">For each ring and load.</param>
/// <param name="rounds">The measured turns of each ring under each load.</param>
internal sealed class RingComparison(string root, TimeSpan window, TimeSpan warmUp, int rounds)
{
    private const int Keys = 10_000;
    private const int Connections = 64;

    /// <summary>How long the runtime takes under load to optimize the hot code.</summary>
    public static readonly TimeSpan Compiling = TimeSpan.FromSeconds(15);

    private static readonly string[] Loads = ["put", "get"];

    public async Task<string> Run((string Name, Cluster Ring) subject, (string Name, Cluster Ring) control)
    {
        await Task.WhenAll(Fill(subject.Ring), Fill(control.Ring));
        var table = Markdown.Table(
            "us of processor time", subject.Name, control.Name, "ratio", "its standard error", "errors");
        foreach (var load in Loads)
        {
            Console.WriteLine($"warming up and measuring: {load}");
            await InTurn(load, subject.Ring, control.Ring, (int)Math.Ceiling(warmUp / window));
            var (ours, theirs) = await InTurn(load, subject.Ring, control.Ring, rounds);
            var error = StandardError([.. ours.Zip(theirs, (our, their) => our.Microseconds / their.Microseconds)]);
            table.AddRow(
                load.ToUpperInvariant(), $"{Mean(ours):F0}", $"{Mean(theirs):F0}", $"{Mean(ours) / Mean(theirs):F2}",
                $"{error:F2}", ours.Concat(theirs).Sum(run => run.StatusErrors + run.SocketErrors));
        }

        return table.ToMarkDownString();
    }

    /// <summary>Weighted by requests, or one stalled window would decide the result.</summary>
    private static double Mean(List<LoadResult> runs) =>
        runs.Sum(run => run.Microseconds * run.Requests) / runs.Sum(run => run.Requests);

    private static double StandardError(List<double> samples)
    {
        var mean = samples.Average();
        return Math.Sqrt(samples.Sum(sample => Math.Pow(sample - mean, 2)) / (samples.Count - 1) / samples.Count);
    }

    private static Task Fill(Cluster ring) => Filler.Fill(ring.Url, Connections, Keys, ring.Credentials);

    private async Task<(List<LoadResult>, List<LoadResult>)> InTurn(string load, Cluster one, Cluster other, int turns)
    {
        var runs = new Dictionary<Cluster, List<LoadResult>> { [one] = [], [other] = [] };
        for (var turn = 0; turn < turns; turn++)
        {
            Cluster[] order = turn % 2 == 0 ? [one, other] : [other, one];
            foreach (var ring in order)
                runs[ring].Add(await Measure(load, ring));
        }

        return (runs[one], runs[other]);
    }

    private async Task<LoadResult> Measure(string load, Cluster ring)
    {
        var wrk = Wrk.With(root, Connections, new Dictionary<string, string>
        {
            ["KV_KEYS"] = $"{Keys}",
            ["KV_API_KEY"] = ring.Credentials?.ApiKey ?? "",
        });
        var before = ring.Nodes.Sum(node => node.Processor.TotalMicroseconds);
        var result = await wrk.Run(load, ring.Url, window);
        var spent = ring.Nodes.Sum(node => node.Processor.TotalMicroseconds) - before;
        return result with { Microseconds = spent / result.Requests };
    }
}
