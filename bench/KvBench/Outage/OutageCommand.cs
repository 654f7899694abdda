using System.CommandLine;

namespace KvBench.Outage;

/// <summary>The command <c>outage</c> and its own options.</summary>
internal static class OutageCommand
{
    private static readonly Option<double> Minutes =
        new("--minutes") { Description = "how long one of the nodes is down", DefaultValueFactory = _ => 1 };

    private static readonly Option<int> Keys =
        new("--keys") { Description = "how many keys are written", DefaultValueFactory = _ => 100_000 };

    /// <param name="shared">Options that other commands have, too.</param>
    /// <param name="windows">Reads the values of the shared options.</param>
    /// <param name="root">The repository.</param>
    /// <param name="report">Takes the result.</param>
    public static Command Create(
        IEnumerable<Option> shared, Func<ParseResult, BenchOptions> windows, Func<string> root,
        Func<ParseResult, string, Task> report)
    {
        var command = new Command("outage", "one of three nodes is down under full write load, and comes back")
        {
            Minutes, Keys,
        };
        foreach (var option in shared)
            command.Add(option);
        command.SetAction(async parsed =>
        {
            var length = TimeSpan.FromMinutes(parsed.GetValue(Minutes));
            using var benchmark = new OutageBenchmark(windows(parsed), length, parsed.GetValue(Keys), root());
            await report(parsed, await benchmark.Run());
        });
        return command;
    }
}
