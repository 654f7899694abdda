using System.CommandLine;

namespace KvBench.Watches;

/// <summary>The command <c>watches</c> and its own options.</summary>
internal static class WatchCommand
{
    private static readonly Option<int> Seconds = new("--seconds")
    {
        Description = "length of each idle measurement; in 30 s each long poll is renewed once",
        DefaultValueFactory = _ => 30,
    };

    private static readonly Option<int> Writes =
        new("--writes") { Description = "writes timed for each latency", DefaultValueFactory = _ => 200 };

    private static readonly Option<int> Idle =
        new("--idle") { Description = "number of idle watches", DefaultValueFactory = _ => 1000 };

    private static readonly Option<WatchKind?> Only = new("--only") { Description = "measure one kind of watch" };

    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("watches", "the time from a write to its watcher, and the cost of idle watches")
        {
            Seconds, Writes, Idle, Only, output,
        };
        command.SetAction(async parsed =>
        {
            var benchmark = new WatchBenchmark(
                root(), TimeSpan.FromSeconds(parsed.GetValue(Seconds)), parsed.GetValue(Writes), parsed.GetValue(Idle));
            var kinds = parsed.GetValue(Only) is { } only ? [only] : Enum.GetValues<WatchKind>();
            await report(parsed, await benchmark.Run(kinds));
        });
        return command;
    }
}
