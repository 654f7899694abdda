namespace KvBench.Grid;

internal static class GridReport
{
    /// <param name="releases">In the order of each verdict's outcomes.</param>
    public static string Of(string client, IReadOnlyList<string> releases, IReadOnlyList<Verdict> verdicts)
    {
        var table = Markdown.Table([client, "this checkout", .. releases, "ratio"]);
        foreach (var verdict in verdicts)
        {
            table.AddRow(
                [verdict.Cell.Name, verdict.Own, .. verdict.Releases, verdict.Ratio?.ToString("F1") ?? "none"]);
        }

        return $"{table.ToMarkDownString()}\n"
            + $"- Cells that lose more calls than the best release: {Names(verdicts.Where(one => one.LosesMore))}.\n"
            + $"- Cells that take over {Verdict.TolerableRatio} times as long as the fastest release that loses none: "
            + $"{Names(verdicts.Where(one => one.IsSlow))}.\n";
    }

    private static string Names(IEnumerable<Verdict> verdicts) =>
        string.Join(", ", verdicts.Select(verdict => $"**{verdict.Cell.Name}**").DefaultIfEmpty("none"));
}
