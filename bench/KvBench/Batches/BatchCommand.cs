using System.CommandLine;

namespace KvBench.Batches;

/// <summary>The command <c>batches</c> and its own options.</summary>
internal static class BatchCommand
{
    private static readonly Option<int> Seconds =
        new("--seconds") { Description = "length of each run", DefaultValueFactory = _ => 3 };

    private static readonly Option<int> Rounds =
        new("--rounds") { Description = "how often each load is measured", DefaultValueFactory = _ => 4 };

    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("batches", "batches of 100 small puts, in turn with single PUTs")
        {
            Seconds, Rounds, output,
        };
        command.SetAction(async parsed =>
        {
            var window = TimeSpan.FromSeconds(parsed.GetValue(Seconds));
            await report(parsed, await new BatchBenchmark(root(), window, parsed.GetValue(Rounds)).Run());
        });
        return command;
    }
}
