namespace KvBench.Comparison;

/// <summary>The result in Markdown: a table of speed and processor time, and one of latencies.</summary>
internal sealed class ComparisonTables(ComparisonResult result)
{
    private bool HasRatio => result.Sides.Count > 1;

    public string ToMarkdown() => result.Loads.Count == 0 ? Speeds() : $"{Speeds()}\n{Latencies()}\n{Failures()}";

    private static string Microseconds(double time) => time < 100 ? $"{time:F1} us" : $"{time:N0} us";

    private static string Milliseconds(double time) => time < 10 ? $"{time:F2} ms" : $"{time:N1} ms";

    private static string[] Ratios(Tally ours, Tally theirs)
    {
        var rounds = ours.Rates.Zip(theirs.Rates, (our, their) => our / their).ToList();
        return [$"{ours.Rate / theirs.Rate:F2}", $"{rounds.Min():F2} to {rounds.Max():F2}"];
    }

    private IEnumerable<string> ForEachSide(string column) => result.Sides.Select(side => $"{column}: {side}");

    private string Speeds()
    {
        string[] ratios = HasRatio ? ["ratio", "in single rounds"] : [];
        var table = Markdown.Table(["load", .. result.Sides, .. ratios, .. ForEachSide("processor time")]);
        foreach (var (load, tallies) in result.Loads)
        {
            table.AddRow(
            [
                load.Title, .. tallies.Select(tally => $"{tally.Rate:N0}/s"),
                .. HasRatio ? Ratios(tallies[0], tallies[1]) : [],
                .. tallies.Select(tally => Microseconds(tally.ServerTime)),
            ]);
        }

        if (result.Idle is { } idle)
        {
            string[] ratio = HasRatio ? [$"{idle[0] / idle[1]:F2}", ""] : [];
            var shares = idle.Select(share => $"{share:P1} of a core");
            table.AddRow([result.IdleTitle, .. shares, .. ratio, .. idle.Select(_ => "")]);
        }

        return table.ToMarkDownString();
    }

    private string Latencies()
    {
        var table = Markdown.Table(
            ["load", .. ForEachSide("p50"), .. ForEachSide("p99"), .. ForEachSide("generator's time")]);
        foreach (var (load, tallies) in result.Loads)
        {
            table.AddRow(
            [
                load.Title, .. tallies.Select(tally => Milliseconds(tally.Latency(50))),
                .. tallies.Select(tally => Milliseconds(tally.Latency(99))),
                .. tallies.Select(tally => Microseconds(tally.GeneratorTime)),
            ]);
        }

        return table.ToMarkDownString();
    }

    private string Failures()
    {
        var lines = string.Concat(
            from row in result.Loads
            from side in result.Sides.Zip(row.Tallies, (name, tally) => (Name: name, tally.Failures))
            from failure in side.Failures
            select $"- {row.Load.Title}, {side.Name}: {failure.Value:N0} ({failure.Key})\n");
        return lines == "" ? "No request failed.\n" : $"Failed requests, which do not count:\n\n{lines}";
    }
}
