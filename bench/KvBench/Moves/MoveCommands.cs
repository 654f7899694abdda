using System.CommandLine;
using KvBench.OpenLoop;
using KvBench.Storage;

namespace KvBench.Moves;

/// <summary>The commands <c>repair</c>, <c>move</c> and <c>refill</c>.</summary>
internal static class MoveCommands
{
    private static readonly Option<long> Keys =
        new("--keys") { Description = "how many keys are written", DefaultValueFactory = _ => 1_000_000 };

    private static readonly Option<long> RefillKeys =
        new("--keys") { Description = "values of 1,000 bytes, 100,000 or more", DefaultValueFactory = _ => 200_000 };

    private static readonly Option<double> Rate =
        new("--rate") { Description = "requests a second", DefaultValueFactory = _ => 500 };

    private static readonly Option<string[]> Set = new("--set") { Description = "key=value for the nodes" };

    /// <inheritdoc cref="OpenLoopCommands.Create"/>
    public static IEnumerable<Command> Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var repair = new Command("repair", "the traffic and processor time of a repair") { Keys, output };
        repair.SetAction(async parsed =>
            await report(parsed, await RepairBenchmark.Run(root(), new DataSet(parsed.GetValue(Keys), 0))));
        var move = new Command("move", "latency while a node joins and leaves a ring of 100 MB") { Rate, Set, output };
        move.SetAction(async parsed =>
        {
            var data = new DataSet(100_000, 1000);
            var benchmark = new MoveBenchmark(root(), data, parsed.GetValue(Rate), parsed.GetValue(Set) ?? []);
            await report(parsed, await benchmark.Run());
        });
        var refill = new Command("refill", "how fast an emptied node is refilled, idle and under load")
        {
            RefillKeys, Rate, Set, output,
        };
        refill.SetAction(async parsed =>
        {
            var data = new DataSet(parsed.GetValue(RefillKeys), 1000);
            var benchmark = new RefillBenchmark(root(), data, parsed.GetValue(Rate), parsed.GetValue(Set) ?? []);
            await report(parsed, await benchmark.Run());
        });
        return [repair, move, refill];
    }
}
