using KvBench.Charts;

namespace KvBench.Comparison;

/// <summary>The first two rings as a bar chart.</summary>
internal static class ComparisonChart
{
    public static string Draw(ComparisonResult result) => BarChart.Draw(
        $"{result.Rings[0]} beside {result.Rings[1]}", [.. result.Rings.Take(2)], [.. result.Rows.Select(BarsOf)]);

    private static Bars BarsOf(Row row) => new(
        row.Runs is null ? "Less is better" : "More is better", row.Title,
        [.. row.Samples.Take(2).Select(samples => samples.Average())], row.Show);
}
