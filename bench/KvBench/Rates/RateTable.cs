namespace KvBench.Rates;

/// <summary>The latencies in Markdown, and what happened at each rate that was not held.</summary>
internal static class RateTable
{
    public static string ToMarkdown(IReadOnlyList<RateRun> runs)
    {
        var rings = runs.Select(run => run.Ring).Distinct().ToList();
        var table = Markdown.Table(
            ["load", "a second", .. rings.SelectMany(ring => new[] { $"{ring}: p50, ms", $"{ring}: p99, ms" })]);
        foreach (var row in runs.GroupBy(run => (run.Load, run.Rate)))
        {
            var cells = rings.SelectMany(ring => CellsOf(row.FirstOrDefault(run => run.Ring == ring)));
            table.AddRow([row.Key.Load, $"{row.Key.Rate:N0}", .. cells]);
        }

        return $"""
            {table.ToMarkDownString()}
            Latency counts from the time at which a request was due.
            A rate is held if no request fails, and {RateRun.HeldShare:P0} are answered before their turn ends.

            {string.Concat(runs.Where(run => !run.IsHeld).Select(Shortfall))}
            """;
    }

    private static string[] CellsOf(RateRun? run) => run switch
    {
        null => ["not tried", ""],
        { IsHeld: true } => [$"{run.Total.Latency(50):N1}", $"{run.Total.Latency(99):N1}"],
        _ => ["not held", run.Total.Failed > 0 ? $"{run.Total.Failed:N0} failed" : ""],
    };

    private static string Shortfall(RateRun run) =>
        $"- {run.Load} at {run.Rate:N0}/s: {run.Ring} answered {run.Achieved:N0}/s, "
        + $"and {run.Total.Failed:N0} of {run.Total.Count:N0} requests failed\n"
        + string.Concat(run.Total.Failures.Select(failure => $"  - {failure.Value:N0}: {failure.Key.Trim()}\n"));
}
