using ConsoleTables;

namespace KvBench.Storage;

/// <summary>The results as two tables: throughput beside that of memory, and what it takes.</summary>
internal sealed class StorageTable
{
    private readonly List<SizeResult> _results = [];

    public void Add(SizeResult result) => _results.Add(result);

    public string ToMarkdown()
    {
        var loads = Markdown.Table(
            "entries", "data MB", "load", "in memory /s", "/s", "ratio", "in memory us", "us", "p50 ms", "p99 ms",
            "errors");
        var needs = Markdown.Table(
            "entries", "fill /s", "disk MB", "per live byte", "RSS MB", "ready after TERM s", "KILL s");
        foreach (var result in _results)
        {
            AddLoad(loads, result, "put");
            AddLoad(loads, result, "get");
            AddNeeds(needs, result);
        }

        return $"{loads.ToMarkDownString()}\n{needs.ToMarkDownString()}";
    }

    private static void AddLoad(ConsoleTable table, SizeResult result, string load)
    {
        var (reference, subject) = (result.Reference[load], result.Subject[load]);
        var (before, now) = (reference.RequestsPerSecond, subject.RequestsPerSecond);
        table.AddRow(
            $"{result.Data.Count:N0}", $"{result.Data.LiveBytes / 1e6:F1}", load.ToUpperInvariant(), $"{before:N0}",
            $"{now:N0}", $"{now / before:F2}", $"{reference.Microseconds:F0}", $"{subject.Microseconds:F0}",
            $"{subject.Median.P50:F1}", $"{subject.Median.P99:F1}", subject.Errors);
    }

    private static void AddNeeds(ConsoleTable table, SizeResult result) => table.AddRow(
        $"{result.Data.Count:N0}", $"{result.FillPerSecond:N0}", $"{result.DiskBytes / 1e6:F1}",
        $"{(double)result.DiskBytes / result.Data.LiveBytes:F2}", $"{result.Memory / 1e6:F0}",
        $"{result.ReadyAfterStop.TotalSeconds:F2}", $"{result.ReadyAfterKill.TotalSeconds:F2}");
}
