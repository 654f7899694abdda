using KvBench.Comparison;

namespace KvBench.Transfers;

/// <summary>A comparison whose loads are transfers. It fails unless all accounts add up in the end.</summary>
internal static class TransferBenchmark
{
    private const string Legend = """
        A transfer reads two accounts in one transaction, and writes them in another unless they have changed.
        After such a conflict it starts over at once. Its latency and processor time include all attempts.
        "Fewest" and "most" are the transfers of one caller, without those that ended after their turn's time was up.
        All accounts added up in the end.

        """;

    public static async Task<string> Run(IReadOnlyList<Ring> rings, ComparisonOptions options)
    {
        var banks = Bank.All.Where(bank => options.Includes(bank.Name)).ToList();
        var loads = new OrderedDictionary<string, Workload>(banks.ToDictionary(one => one.Name, one => one.NewLoad()));
        await Task.WhenAll(rings.Select(ring => ring.Start()));
        foreach (var ring in rings)
            await Task.WhenAll(banks.Select(bank => bank.Open(ring)));

        var result = await new ComparisonBenchmark(rings, loads, options with { Only = [.. loads.Keys] }).Run();

        foreach (var ring in rings)
        {
            await ring.Resume();
            await Task.WhenAll(banks.Select(bank => bank.Audit(ring)));
        }

        return string.Join(
            '\n', new ComparisonTables(result).ToMarkdown(),
            Contention("load", [.. result.Rows.SelectMany(row => row.Runs ?? [])]), Contention("trial", result.Trials),
            Legend);
    }

    private static string Contention(string kind, List<LoadRun> runs)
    {
        var table = Markdown.Table(
            kind, "ring", "sent to", "conflicts a transfer", "fewest", "most", "longest wait ms");
        foreach (var run in runs)
        {
            var tally = run.Tally;
            table.AddRow(
                run.Load.Title, run.Ring.Name, run.Way.Name, $"{(double)tally.Conflicts / tally.Total.Entries:F2}",
                $"{tally.SuccessesOfCallers.Min():N0}", $"{tally.SuccessesOfCallers.Max():N0}",
                $"{tally.LongestWait.TotalMilliseconds:N0}");
        }

        return runs.Count == 0 ? "" : table.ToMarkDownString();
    }
}
