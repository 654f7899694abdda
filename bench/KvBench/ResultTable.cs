namespace KvBench;

/// <summary>
/// The results by load and target; each row is the median run, and its ratio to the ceiling of the same load.
/// </summary>
internal sealed class ResultTable
{
    private readonly List<(string Load, string Target, LoadResult Result)> _runs = [];

    public void Add(string load, string target, LoadResult result) => _runs.Add((load, target, result));

    public string ToMarkdown()
    {
        var table = Markdown.Table(
            "load", "target", "requests/s", "of the ceiling", "us of processor time", "p50 ms", "p99 ms", "errors");
        foreach (var row in _runs.GroupBy(run => (run.Load, run.Target)))
        {
            var median = Median(row.Select(run => run.Result));
            var ceiling = Median(
                _runs.Where(run => run.Load == row.Key.Load && run.Target == "ceiling").Select(run => run.Result));
            var errors = row.Sum(run => run.Result.StatusErrors + run.Result.SocketErrors);
            table.AddRow(
                row.Key.Load.ToUpperInvariant(), row.Key.Target, $"{median.RequestsPerSecond:N0}",
                $"{median.RequestsPerSecond / ceiling.RequestsPerSecond:P0}", $"{median.Microseconds:F0}",
                $"{median.P50:F1}", $"{median.P99:F1}", errors);
        }

        return table.ToMarkDownString();
    }

    private static LoadResult Median(IEnumerable<LoadResult> results)
    {
        var sorted = results.OrderBy(result => result.RequestsPerSecond).ToArray();
        return sorted[sorted.Length / 2];
    }
}
