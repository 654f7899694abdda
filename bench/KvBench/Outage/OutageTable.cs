namespace KvBench.Outage;

/// <summary>The windows of each phase of an outage, as a row: medians, and the worst of all.</summary>
internal sealed class OutageTable
{
    private readonly List<(string Phase, LoadResult Result)> _windows = [];

    public void Add(string phase, LoadResult result) => _windows.Add((phase, result));

    public string ToMarkdown()
    {
        var table = Markdown.Table(
            "phase", "windows", "requests/s", "p50 ms", "p99 ms", "p99 ms, worst window", "errors");
        foreach (var phase in _windows.GroupBy(window => window.Phase, window => window.Result))
        {
            table.AddRow(
                phase.Key, phase.Count(), $"{Median(phase, result => result.RequestsPerSecond):N0}",
                $"{Median(phase, result => result.P50):F1}", $"{Median(phase, result => result.P99):F1}",
                $"{phase.Max(result => result.P99):F1}", phase.Sum(Errors));
        }

        return table.ToMarkDownString();
    }

    private static long Errors(LoadResult result) => result.StatusErrors + result.SocketErrors;

    private static double Median(IEnumerable<LoadResult> results, Func<LoadResult, double> figure)
    {
        var sorted = results.Select(figure).Order().ToArray();
        return sorted[sorted.Length / 2];
    }
}
