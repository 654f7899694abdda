using System.CommandLine;
using KvBench.Comparison;

namespace KvBench.Queues;

internal static class QueueCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "queue", "the manual's job queue with eight workers, beside the same algorithm on etcd"));
        var only = options.Add(
            new Option<string[]>("--only") { AllowMultipleArgumentsPerToken = true }
                .AcceptOnlyFromAmong([.. QueueBenchmark.Rows]),
            "measure only these rows, which differ in how jobs are added");
        var turn = options.Seconds(3);
        var rounds = options.Rounds(4);
        var warmUp = options.WarmUpLimit();
        var newRings = ComparisonCommand.Rings(options, comparesJournals: true);
        return options.Runs(() =>
        {
            var rings = newRings();
            var hasEtcd = rings.Any(ring => ring is EtcdRing);
            var plan = new ComparisonOptions(turn(), rounds(), warmUp(), only() ?? [], TriesWays: hasEtcd)
            {
                TrialRounds = Math.Min(rounds(), 2),
            };
            return ComparisonCommand.Finish(new QueueBenchmark(rings, plan).Run(), rings, options.Cancellation);
        });
    }
}
