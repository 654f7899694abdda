using System.CommandLine;
using KvBench.Phases;

namespace KvBench.Growth;

/// <summary>Measures rings of several sizes, one after the other.</summary>
internal static class GrowthCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "growth", "what idling, a PUT, a page, a join and a kill cost as the ring grows; needs Linux and ss"));
        var sizes = options.Numbers("--nodes", "the sizes of the rings", [3, 9, 24], least: 3);
        var window = options.Seconds(10, description: "length of each measurement");
        var puts = options.Number("--puts", "PUTs a second, while they are measured", 20);
        var pages = options.Number("--pages", "pages a second, while they are measured", 2);
        var build = options.Build();
        var settings = options.Settings();
        var chart = options.Add(new Option<string>("--chart"), "also draw the chart in this SVG file");
        options.Add(Capacity());
        return options.Runs(async () =>
        {
            var report = new Report("growth");
            var plan = new GrowthPlan(window(), puts(), pages());
            var figures = new GrowthFigures(report, sizes());
            report.Note(
                "The nodes count no messages, so these are TCP packets with data between nodes; one may carry several "
                + $"messages. {puts()} PUTs or {pages()} pages a second go to all nodes in turn. What they add is "
                + "counted above idling, without the packets of Akka.Cluster. The runtime recompiles no "
                + "code, so CPU times are above those of warm nodes.");
            foreach (var size in sizes())
            {
                using var folder = new TestFolder();
                int[] ports = [.. Enumerable.Range(0, size + 1).Select(_ => FreePorts.Next())];
                var nodes = LoggedRing.NewNodes(folder.Path, ports, build());
                Array.ForEach(nodes, ShareTheMachine);
                var logs = new NodeLogs(report, prefix: $"{size}-");
                await using var ring = new LoggedRing(nodes, settings(), report, logs);
                await new GrowthBenchmark(ring, logs, plan, report, figures).Run(options.Cancellation);
            }

            if (chart() is { } file)
                await File.WriteAllTextAsync(file, figures.Chart());
            return report.ToMarkdown();
        });
    }

    private static Command Capacity()
    {
        const int small = CapacityBenchmark.SmallRing;
        var options = new CommandOptions(new Command(
            "capacity", "the rate of one large ring, beside rings of three with as many nodes together"));
        var rings = options.Number("--rings", "how many rings of three", 3, least: 2);
        var callers = options.Number("--callers", "for each node", 64);
        var turn = options.Seconds(4);
        var warmUp = options.Seconds(100, "--warm-up", "unmeasured seconds of load, for each side");
        var rounds = options.Rounds(4);
        var build = options.Build();
        var settings = options.Settings();
        return options.Runs(() => new CapacityBenchmark(rings() * small, callers(), turn(), warmUp(), rounds())
            .Run(NewRing, options.Cancellation));

        NodeRing NewRing(int nodes) =>
            new($"a ring of {nodes}", new RingOptions { Nodes = nodes, Settings = settings() }, build());
    }

    /// <summary>Recompiling would fill the cores for minutes, and hide what a request adds.</summary>
    private static void ShareTheMachine(Node node)
    {
        node.Variables["DOTNET_TieredCompilation"] = "0";
        node.Variables["DOTNET_EnableWriteXorExecute"] = "0";
        node.Variables["KV_SIZING"] = "small";
    }
}

/// <param name="Window">The length of each measurement.</param>
/// <param name="Puts">A second.</param>
/// <param name="Pages">A second.</param>
internal sealed record GrowthPlan(TimeSpan Window, int Puts, int Pages);
