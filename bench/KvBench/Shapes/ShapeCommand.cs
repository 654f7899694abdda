using System.CommandLine;

namespace KvBench.Shapes;

/// <summary>The command <c>shapes</c> and its own options.</summary>
internal static class ShapeCommand
{
    private static readonly Option<int> Seconds =
        new("--seconds") { Description = "length of each run", DefaultValueFactory = _ => 2 };

    private static readonly Option<int> Rounds =
        new("--rounds") { Description = "how often each load is measured", DefaultValueFactory = _ => 5 };

    private static readonly Option<string?> Only = new Option<string?>("--only") { Description = "measure one topic" }
        .AcceptOnlyFromAmong([.. Shape.Others.Select(shape => shape.Topic).Distinct()]);

    /// <param name="output">An option that other commands have, too.</param>
    /// <param name="root">The repository.</param>
    /// <param name="report">Takes the result.</param>
    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("shapes", "other numbers of connections and nodes, and larger values")
        {
            Seconds, Rounds, Only, output,
        };
        command.SetAction(async parsed =>
        {
            var benchmark = new ShapeBenchmark(root(), parsed.GetValue(Seconds), parsed.GetValue(Rounds));
            var only = parsed.GetValue(Only);
            await report(parsed, await benchmark.Run(Shape.Others.Where(shape => only is null || shape.Topic == only)));
        });
        return command;
    }
}
