namespace KvBench.Overload;

/// <summary>The turns in Markdown, why their requests failed, and which turns are left out.</summary>
internal static class OverloadTable
{
    private const int MostReasons = 4;

    public static string ToMarkdown(IReadOnlyList<OverloadRun> runs)
    {
        var table = Markdown.Table(
            "load", "store", "times capacity", "sent/s", "successes/s", "unknown", "neighbour: successes",
            "neighbour: p99, ms");
        var measured = runs.Where(run => run.GeneratorKeptUp).ToList();
        foreach (var run in measured.GroupBy(run => (run.Load, run.Ring)).SelectMany(series => series))
        {
            table.AddRow(
                run.Load, run.Ring, $"{run.Factor}", $"{run.Sent:N0}", $"{run.Successes:N0}",
                Cell(run.UnknownShare, "0.0 %"), Cell(run.NeighbourShare, "0.0 %"), Cell(run.NeighbourP99, "N0"));
        }

        return $"""
            {table.ToMarkDownString()}
            A request is not sent if all connections are taken, or if the load generator has fallen behind.
            A sent request is unknown unless it succeeds or is refused within {PacedLoad.Timeout.TotalSeconds} s.
            The neighbour sends {OverloadBenchmark.NeighbourRate} small PUTs a second; its p99 is of its successes.

            {string.Concat(runs.Select(GeneratorOf))}
            {string.Concat(measured.Select(FailuresOf))}
            """;
    }

    private static string NameOf(OverloadRun run) => $"{run.Load}, {run.Ring}, {run.Factor} times capacity";

    private static string GeneratorOf(OverloadRun run) =>
        $"- {NameOf(run)}: {(run.GeneratorKeptUp ? "" : "left out, since ")}the generator sent {run.Sent:N0} of "
        + $"{run.Offered:N0} a second, and lagged by up to {run.Lag.TotalMilliseconds:N0} ms\n";

    private static string Cell(double value, string format) => double.IsNaN(value) ? "-" : value.ToString(format);

    private static string FailuresOf(OverloadRun run)
    {
        return Of("flood", run.Flood) + Of("neighbour", run.Neighbour);

        string Of(string client, Timeline timeline) => timeline.Failed == 0
            ? ""
            : $"- {NameOf(run)}: the {client}'s most frequent failures\n"
                + string.Concat(timeline.Failures.OrderByDescending(failure => failure.Value).Take(MostReasons)
                    .Select(failure => $"  - {failure.Value:N0}: {failure.Key.Trim()}\n"));
    }
}
