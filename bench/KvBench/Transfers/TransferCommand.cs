using System.CommandLine;
using KvBench.Comparison;

namespace KvBench.Transfers;

internal static class TransferCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(
            new Command("transfers", "transactions beside etcd's, on separate accounts and on ten busy ones"));
        var only = options.Add(
            new Option<string>("--only").AcceptOnlyFromAmong([.. Bank.All.Select(bank => bank.Name)]),
            "measure one kind of accounts");
        var (turn, rounds) = (options.Seconds(3), options.Rounds(3));
        var warmUp = options.Seconds(30, "--warm-up", "seconds of load before the first turn; etcd gets a quarter");
        var newRings = ComparisonCommand.Rings(options);
        return options.Runs(() =>
        {
            var rings = newRings();
            string[] rows = only() is { } row ? [row] : [];
            var plan = new ComparisonOptions(turn(), rounds(), warmUp(), rows, rings.Any(ring => ring is EtcdRing));
            return ComparisonCommand.Finish(TransferBenchmark.Run(rings, plan), rings, options.Cancellation);
        });
    }
}
