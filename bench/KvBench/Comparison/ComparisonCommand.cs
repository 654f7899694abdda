using System.CommandLine;
using Calibration;

namespace KvBench.Comparison;

/// <summary>The default command and its own options.</summary>
internal static class ComparisonCommand
{
    private const int DefaultKeys = 100_000;

    private static readonly Option<int> Seconds = Number("--seconds", "length of each measured window", 3, least: 1);
    private static readonly Option<int> Rounds = Number("--rounds", "windows for each side and load", 4, least: 1);
    private static readonly Option<int> Nodes = Number("--nodes", "nodes on each side", 3, least: 3);

    private static readonly Option<int> WarmUp =
        Number("--warm-up", "seconds of load before the first window; etcd gets a quarter", 45, least: 0);

    private static readonly Option<int> Keys =
        Number("--keys", "how many keys have small values", DefaultKeys, least: Workloads.BatchSize);

    private static readonly Option<string[]> Only = new Option<string[]>("--only")
    {
        Description = "measure only these rows",
        AllowMultipleArgumentsPerToken = true,
    }.AcceptOnlyFromAmong([.. new Workloads(DefaultKeys).All.Select(load => load.Name), ComparisonOptions.Idle]);

    private static readonly Option<FileInfo> Baseline = new Option<FileInfo>("--baseline")
    {
        Description = "the published KvNode.dll of another build, which takes etcd's place",
    }.AcceptExistingOnly();

    private static readonly Option<FileInfo> Build = new Option<FileInfo>("--build")
    {
        Description = "a published KvNode.dll to measure instead of this repository's",
    }.AcceptExistingOnly();

    private static readonly Option<string?> Chart =
        new("--chart") { Description = "also draw a chart in this SVG file" };

    /// <param name="output">An option that other commands have, too.</param>
    /// <param name="root">The repository.</param>
    /// <param name="report">Takes the result.</param>
    public static RootCommand Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new RootCommand("Compares a ring of our nodes with etcd, in turn and under the same loads.")
        {
            Only, Seconds, Rounds, WarmUp, Keys, Nodes, Baseline, Build, Chart, output,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var options = OptionsOf(parsed);
            var result = await Compare(root(), options, cancellation);
            await report(parsed, new ComparisonTables(result).ToMarkdown() + Notes(result, options));
            if (parsed.GetValue(Chart) is { } file)
                await File.WriteAllTextAsync(file, ComparisonChart.Draw(result), cancellation);
        });
        return command;
    }

    private static async Task<ComparisonResult> Compare(
        string root, ComparisonOptions options, CancellationToken cancellation)
    {
        using var ours = new Cluster(root) { Build = options.Build };
        using var theirs = new Cluster(root) { Build = options.Baseline };
        await ours.StartNodes(options.Nodes);
        List<Side> sides = [new NodeSide("Akka.Kv", ours.Nodes)];
        if (options.Baseline is not null)
        {
            await theirs.StartNodes(options.Nodes);
            sides.Add(new NodeSide("baseline", theirs.Nodes));
        }
        else if (EtcdRing.IsInstalled)
        {
            sides.Add(new EtcdSide(await theirs.StartEtcd(options.Nodes)));
        }

        return await new ComparisonBenchmark(sides, options, cancellation).Run();
    }

    private static string Notes(ComparisonResult result, ComparisonOptions options)
    {
        var asked = (result.Sides.Count, options.Baseline) switch
        {
            (1, _) => "etcd is not installed, so only our side was measured (Debian: apt-get install etcd-server).",
            (_, null) => "Our first node is asked over HTTP/1.1, and etcd's leader over gRPC.",
            _ => $"The first node of each ring is asked. The baseline is {options.Baseline}.",
        };
        return $"""

            {asked}
            Processor time is that of all nodes, or of the load generator, for one request or one entry of a batch.
            Cache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.

            """;
    }

    private static ComparisonOptions OptionsOf(ParseResult parsed) => new()
    {
        Window = TimeSpan.FromSeconds(parsed.GetValue(Seconds)),
        Rounds = parsed.GetValue(Rounds),
        WarmUp = TimeSpan.FromSeconds(parsed.GetValue(WarmUp)),
        Keys = parsed.GetValue(Keys),
        Nodes = parsed.GetValue(Nodes),
        Only = parsed.GetValue(Only) ?? [],
        Build = parsed.GetValue(Build)?.FullName,
        Baseline = parsed.GetValue(Baseline)?.FullName,
    };

    private static Option<int> Number(string name, string description, int usual, int least)
    {
        var option = new Option<int>(name) { Description = description, DefaultValueFactory = _ => usual };
        option.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && int.TryParse(token.Value, out var number) && number < least)
                result.AddError($"{name} must be at least {least}");
        });
        return option;
    }
}
