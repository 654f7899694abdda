using System.CommandLine;
using KvBench.Comparison;

namespace KvBench.Overload;

internal static class OverloadCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "overload", "successes at up to ten times capacity, and what a modest neighbour gets, beside etcd"));
        var loads = options.Numbers("--percent", "the loads to offer, in percent of capacity", [100, 300, 1_000]);
        var connections = options.Number("--connections", "the flood's limit for each node", PacedLoad.Connections);
        var turn = options.Seconds(4);
        var warmUp = options.WarmUpLimit();
        var newRings = ComparisonCommand.Rings(options);
        var chart = options.Add(new Option<string>("--chart"), "also draw a chart in this SVG file");
        return options.Runs(async () =>
        {
            var rings = newRings();
            var plan = new ComparisonOptions(turn(), Rounds: 1, warmUp(), Only: [], TriesWays: true);
            var measuring = new OverloadBenchmark(rings, plan, connections())
                .Run([.. loads().Select(percent => percent / 100.0)]);
            var runs = await ComparisonCommand.Finish(measuring, rings, options.Cancellation);
            if (chart() is { } file)
                await File.WriteAllTextAsync(file, new OverloadChart(runs).Draw());
            return $"{OverloadTable.ToMarkdown(runs)}\n{WarmUpReport.ToMarkdown(rings)}";
        });
    }
}
