using System.CommandLine;

namespace KvBench.Routing;

/// <summary>The command <c>routing</c> and its own options.</summary>
internal static class RoutingCommand
{
    private static readonly Option<int> Seconds =
        new("--seconds") { Description = "length of each run", DefaultValueFactory = _ => 2 };

    private static readonly Option<int> Rounds =
        new("--rounds") { Description = "how often each load is measured", DefaultValueFactory = _ => 5 };

    private static readonly Option<int> WarmUp =
        new("--warm-up") { Description = "unmeasured seconds, for all loads together", DefaultValueFactory = _ => 100 };

    /// <param name="output">An option that other commands have, too.</param>
    /// <param name="root">The repository.</param>
    /// <param name="report">Takes the result.</param>
    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("routing", "nine nodes in three zones, with and without the client's PreferReplicas")
        {
            Seconds, Rounds, WarmUp, output,
        };
        command.SetAction(async parsed =>
        {
            var benchmark = new RoutingBenchmark(
                root(), TimeSpan.FromSeconds(parsed.GetValue(Seconds)), TimeSpan.FromSeconds(parsed.GetValue(WarmUp)),
                parsed.GetValue(Rounds));
            await report(parsed, await benchmark.Run());
        });
        return command;
    }
}
