using System.CommandLine;
using KvBench.Comparison;

namespace KvBench.Transfers;

internal static class TransferCommand
{
    private static readonly string[] UsualParts = [Bank.Separate.Name, Bank.Busy.Name, CrowdBenchmark.Name];

    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "transfers", "transactions beside etcd's, on separate accounts and on ten busy ones, and under a crowd"));
        var only = options.Add(
            new Option<string[]>("--only") { AllowMultipleArgumentsPerToken = true }
                .AcceptOnlyFromAmong([.. UsualParts, Bank.Lone.Name]),
            "measure these parts; 'lone', one caller's transfers, PUTs and GETs, runs only if it is named");
        var turn = options.Seconds(3);
        var rounds = options.Rounds(3);
        var warmUp = options.WarmUpLimit();
        var newRings = ComparisonCommand.Rings(options, comparesJournals: true);
        return options.Runs(() =>
        {
            var rings = newRings();
            var parts = only() is [_, ..] named ? named : UsualParts;
            var plan = new ComparisonOptions(turn(), rounds(), warmUp(), parts, rings.Any(ring => ring is EtcdRing))
            {
                TrialRounds = Math.Min(rounds(), 2),
            };
            var five = CrowdBenchmark.NewRing(build: ((NodeRing)rings[0]).Nodes[0].Binary);
            return ComparisonCommand.Finish(Run(rings, five, plan), [.. rings, five], options.Cancellation);
        });
    }

    private static async Task<string> Run(List<Ring> rings, NodeRing five, ComparisonOptions plan)
    {
        var reports = new List<string>();
        if (plan.Only.Any(part => part != CrowdBenchmark.Name))
            reports.Add(await new TransferBenchmark(rings, plan).Run());
        if (plan.Includes(CrowdBenchmark.Name))
            reports.Add(await new CrowdBenchmark(five, plan).Run());
        return string.Join('\n', reports);
    }
}
