using KvBench.Comparison;

namespace KvBench.Transfers;

/// <summary>A comparison whose loads are transfers. It fails unless all accounts add up in the end.</summary>
/// <param name="rings">Ours comes first. They are left paused.</param>
internal sealed class TransferBenchmark(IReadOnlyList<Ring> rings, ComparisonOptions options)
{
    private const string Legend = """
        A transfer reads two accounts in one transaction, and writes them in another unless they have changed.
        After such a conflict it starts over at once. Its latency and CPU time include all attempts.
        "With add", it is one transaction. etcd and older builds have no add: they show the runs of the row above.
        "Fewest" and "most" are the transfers of one caller, without those that ended after their turn's time was up.
        All accounts added up in the end.

        """;

    private readonly OrderedDictionary<string, Workload> _loads = [];
    private readonly List<(Bank Bank, Ring Ring)> _opened = [];

    public async Task<string> Run()
    {
        await Task.WhenAll(rings.Select(ring => ring.Start()));
        var canAdd = await Task.WhenAll(rings.Select(Bank.Busy.CanAddOn));
        if (!canAdd[0])
            Console.WriteLine($"{Answer.NoAdd.Failure}, so those rows are left out");
        List<Ring> adding = [.. rings.Where((_, index) => canAdd[0] && canAdd[index])];
        foreach (var bank in new[] { Bank.Separate, Bank.Busy }.Where(bank => options.Includes(bank.Name)))
            _loads[bank.Name] = await Open(bank, rings) with { Alternative = await Open(bank.WithAdds(), adding) };
        if (options.Includes(Bank.Lone.Name))
            await AddLoneLoads();

        var plan = options with { Only = [.. _loads.Keys], WithAlternatives = adding };
        var result = await new ComparisonBenchmark(rings, _loads, plan).Run();

        foreach (var ring in rings)
        {
            await ring.Resume();
            await Task.WhenAll(_opened.Where(open => open.Ring == ring).Select(open => open.Bank.Audit(ring)));
            ring.Pause();
        }

        return string.Join(
            '\n', new ComparisonTables(result).ToMarkdown(), Contention("load", result.Runs),
            Contention("trial", result.Trials), Legend, WarmUpReport.ToMarkdown(rings));
    }

    private async Task<Workload> Open(Bank bank, IReadOnlyList<Ring> where)
    {
        await Task.WhenAll(where.Select(bank.Open));
        _opened.AddRange(where.Select(ring => (bank, ring)));
        return bank.NewLoad();
    }

    /// <summary>Beside a baseline, these show what a change for crowds costs a caller who has no rival.</summary>
    private async Task AddLoneLoads()
    {
        var data = new DataSet(1_000);
        _loads[Bank.Lone.Name] = await Open(Bank.Lone, rings);
        _loads["put-one"] = data.Puts with { Title = "PUT, one caller", Callers = 1 };
        _loads["get-one"] = data.Gets with { Title = "GET, one caller", Callers = 1 };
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
