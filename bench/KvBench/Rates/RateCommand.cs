using System.CommandLine;
using KvBench.Comparison;

namespace KvBench.Rates;

internal static class RateCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(
            new Command("rates", "p50 and p99 of GET and PUT at rising constant rates, beside etcd's"));
        var rates = options.Numbers("--rates", "requests a second", [500, 1_000, 2_000, 4_000, 8_000, 16_000]);
        var turn = options.Seconds(3);
        var rounds = options.Rounds(4);
        var warmUp = options.WarmUpLimit();
        var newRings = ComparisonCommand.Rings(options);
        var chart = options.Add(new Option<string>("--chart"), "also draw a chart in this SVG file");
        return options.Runs(async () =>
        {
            var rings = newRings();
            var plan = new ComparisonOptions(turn(), rounds(), warmUp(), Only: [], TriesWays: false);
            var measuring = new RateBenchmark(rings, plan).Run(rates());
            var runs = await ComparisonCommand.Finish(measuring, rings, options.Cancellation);
            if (chart() is { } file)
                await File.WriteAllTextAsync(file, new RateChart(runs).Draw());
            return $"{RateTable.ToMarkdown(runs)}\n{WarmUpReport.ToMarkdown(rings)}";
        });
    }
}
