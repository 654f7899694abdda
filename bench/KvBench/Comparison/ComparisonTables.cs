namespace KvBench.Comparison;

/// <summary>The result in Markdown: a table for each pair of rings, and then the details of every load.</summary>
internal sealed class ComparisonTables(ComparisonResult result)
{
    private const string Legend = """
        Figures are means of the rounds. A ratio is our figure over the other's, with its standard error.
        Loads have 64 callers unless stated; each has a connection of its own unless multiplexed or sharing requests.
        ".NET clients" are Akka.Kv.Client and Grpc.Net.Client. "Shared requests" are those of our option AutoBatch.
        Times in µs are CPU time for one request or entry: of all nodes, or of the load generator.

        """;

    private const string FaultLegend = """
        "No write" is the longest time without a successful write for a client of a healthy node.
        Those clients give up a request after 300 ms, and all servers have their default timers.

        """;

    public string ToMarkdown()
    {
        string[] parts =
        [
            .. result.Pairs.Select(pair => Beside(pair.Ours, pair.Other)),
            .. result.Interruptions.Select(reason => $"**Rows are missing**: {reason}\n"),
            ByOrder(),
            Legend + (result.Rows.Exists(row => row.Runs is null) ? FaultLegend : ""),
            Details("load", result.Runs), Details("trial", result.Trials),
        ];
        return string.Join('\n', parts.Where(part => part != ""));
    }

    /// <summary>The ratio of the means. Its error pairs the samples of a round, which met the same machine.</summary>
    public static string Ratio(double[] ours, double[] theirs)
    {
        var ratio = ours.Sum() / theirs.Sum();
        var rounds = ours.Length;
        var squares = ours.Zip(theirs, (our, their) => Math.Pow(our - ratio * their, 2)).Sum();
        return rounds == 1
            ? $"{ratio:F2}"
            : $"{ratio:F2} ± {Math.Sqrt(squares / (rounds - 1) / rounds) / theirs.Average():F3}";
    }

    private static string Figure(Row row, double[] samples) => row.Show(samples.Average())
        + (row.Runs is null && samples.Length > 1 ? $" (at most {row.Show(samples.Max())})" : "");

    private static string Short(double number) => number < 10 ? $"{number:F1}" : $"{number:N0}";

    private static string[] Costs(LoadRun ours, LoadRun theirs)
    {
        var our = ours.Each(turn => turn.ServerTime);
        var their = theirs.Each(turn => turn.ServerTime);
        return
        [
            $"{Short(our.Average())} / {Short(their.Average())}", Ratio(our, their),
            Both(run => Short(run.Tally.Latency(99))), Both(run => $"{run.Tally.Failed:N0}"), Both(run => run.Way.Name),
        ];

        string Both(Func<LoadRun, string> figure) => $"{figure(ours)} / {figure(theirs)}";
    }

    private static string Details(string kind, List<LoadRun> runs)
    {
        var table = Markdown.Table(
            kind, "ring", "sent to", "a second", "p50 ms", "p99", "p99.9", "max", "generator's µs", "MiB a node");
        foreach (var run in runs)
        {
            var tally = run.Tally;
            table.AddRow(
                run.Load.Title, run.Ring.Name, run.Way.Name, $"{run.Each(turn => turn.Rate).Average():N0}",
                Short(tally.Latency(50)), Short(tally.Latency(99)), Short(tally.Latency(99.9)),
                Short(tally.Latency(100)), Short(tally.Total.GeneratorTime), $"{run.Mebibytes.Average():N0}");
        }

        return runs.Count == 0 ? "" : $"{table.ToMarkDownString()}\n{Failures(runs)}";
    }

    public static string Failures(List<LoadRun> runs)
    {
        var lines = string.Concat(
            from run in runs
            from failure in run.Tally.Failures
            select $"- {run.Load.Title}, {run.Ring.Name}, {run.Way.Name}: {failure.Value:N0} ({failure.Key.Trim()})\n");
        return lines == "" ? "No request failed.\n" : $"Failed requests, which do not count:\n\n{lines}";
    }

    /// <summary>A difference that appears in only one order is due to the start, and not to the variant.</summary>
    private string ByOrder()
    {
        var table = Markdown.Table("load", "beside", "ratio if ours started first", "if ours started last");
        foreach (var row in result.Rows.Where(row => row.HasBothOrders))
        {
            var half = row.Samples[0].Length / 2;
            for (var other = 1; other < result.Rings.Count; other++)
            {
                var (ours, theirs) = (row.Samples[0], row.Samples[other]);
                table.AddRow(
                    row.Title, result.Rings[other], Ratio(ours[..half], theirs[..half]),
                    Ratio(ours[half..], theirs[half..]));
            }
        }

        return table.Rows.Count == 0 ? "" : table.ToMarkDownString();
    }

    private string Beside(int first, int other)
    {
        string[] costs = ["µs", "ratio of µs", "p99 ms", "failed", "sent to"];
        var table = Markdown.Table(["", result.Rings[first], result.Rings[other], "ratio", .. costs]);
        foreach (var row in result.Rows)
        {
            var (ours, theirs) = (row.Samples[first], row.Samples[other]);
            table.AddRow(
            [
                row.Title, Figure(row, ours), Figure(row, theirs), Ratio(ours, theirs),
                .. row.Runs is { } runs ? Costs(runs[first], runs[other]) : costs.Select(_ => ""),
            ]);
        }

        return table.ToMarkDownString();
    }
}
