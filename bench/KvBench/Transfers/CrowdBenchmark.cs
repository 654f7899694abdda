using KvBench.Comparison;

namespace KvBench.Transfers;

/// <summary>
/// Transfers between ten accounts by 200 callers over five nodes, beside those of 16 callers through one of them. It
/// fails unless the accounts add up in the end.
/// </summary>
internal sealed class CrowdBenchmark(NodeRing ring, ComparisonOptions options)
{
    public const string Name = "crowd";

    /// <summary>The crowd's turns are this many times longer, since each caller needs time to get through.</summary>
    private const int Stretch = 3;

    private const string Legend = """
        Five nodes with three copies, which compile each method only once. Each transfer reads and then writes.
        After a conflict it starts over at once, unless its turn is over.
        Rates, "fewest" and "most" leave out the transfers that ended after their turn's time was up, when the crowd
        thins out. "Fewest" and "most" are those of one caller in all turns. The accounts added up in the end.

        """;

    /// <summary>Nodes go on forwarding a key's transactions for two seconds after they last met a rival.</summary>
    private static readonly TimeSpan Rest = Scale.Seconds(2.5);

    /// <summary>Fixed: these nodes recompile nothing, and a crowd's rate varies too much to become level.</summary>
    private static readonly TimeSpan WarmUpLength = Scale.Seconds(30);

    public static NodeRing NewRing(string build)
    {
        var ring = new NodeRing(NodeRing.Product, new RingOptions { Nodes = 5 }, build);
        // On a few cores, five nodes would spend their first minutes on compiling their methods again.
        ring.SetVariable("DOTNET_TieredCompilation", "0");
        return ring;
    }

    public async Task<string> Run()
    {
        var load = Bank.Busy.NewLoad();
        var few = new Side(new(ring, load with { Title = "16 callers" }, ring.Ways[0]), options.Turn);
        var crowd = new Side(
            new(ring, load with { Title = "200 callers", Callers = 200 }, ring.Ways[1]), options.Turn * Stretch);
        Console.WriteLine("five nodes: warming up");
        await ring.Start();
        await Bank.Busy.Open(ring);
        await ring.Load(load, Task.Delay(WarmUpLength), crowd.Run.Way);

        foreach (var side in ComparisonBenchmark.InTurn([few, crowd], options.Rounds))
        {
            await Task.WhenAll(ring.Settle(), Task.Delay(side == few ? Rest : TimeSpan.Zero));
            await Turn(side);
            Console.WriteLine($"{side.Run.Load.Title}, {side.Run.Way.Name}: {side.Rates[^1]:N0}/s");
        }

        await Bank.Busy.Audit(ring);
        return string.Join('\n', Table(few, crowd), ComparisonTables.Failures([few.Run, crowd.Run]), Legend);
    }

    private static string Table(Side few, Side crowd)
    {
        var table = Markdown.Table(
            "ten accounts", "sent to", "a second", "ratio", "conflicts a transfer", "fewest", "most",
            "longest wait ms", "failed");
        foreach (var side in new[] { few, crowd })
        {
            var tally = side.Run.Tally;
            table.AddRow(
                side.Run.Load.Title, side.Run.Way.Name, $"{side.Rates.Average():N0}",
                side == few ? "1" : ComparisonTables.Ratio([.. side.Rates], [.. few.Rates]),
                $"{(double)tally.Conflicts / tally.Total.Entries:F2}", $"{tally.SuccessesOfCallers.Min():N0}",
                $"{tally.SuccessesOfCallers.Max():N0}", $"{tally.LongestWait.TotalMilliseconds:N0}",
                $"{tally.Failed:N0}");
        }

        return table.ToMarkDownString();
    }

    /// <summary>It neither has a lead-in nor finishes its transfers: each would wait for all of 200 callers.</summary>
    private async Task Turn(Side side)
    {
        var run = side.Run;
        var tally = side.Run.Tally;
        var before = tally.SuccessesOfCallers.Sum();
        var end = Task.Delay(side.Length);
        var load = run.Load with
        {
            Next = (caller, random) => (Transfer)run.Load.Next(caller, random) with { Until = end },
        };
        await ring.WithCallers(load, run.Way, seed: tally.Turns.Count, loop => loop.Run(end, tally));
        side.Rates.Add((tally.SuccessesOfCallers.Sum() - before) / side.Length.TotalSeconds);
    }

    /// <param name="Length">The length of each turn.</param>
    private sealed record Side(LoadRun Run, TimeSpan Length)
    {
        /// <summary>The rate of each turn, in transfers a second.</summary>
        public List<double> Rates { get; } = [];
    }
}
