using System.CommandLine;
using KvBench.Comparison;

namespace KvBench.Following;

internal static class FollowCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(new Command(
            "follow", "the age of a continuous backup's newest point, and what its follower costs the ring"));
        var rate = options.Number("--rate", "PUTs a second", 3_000);
        var turn = options.Seconds(12);
        var rounds = options.Rounds(2);
        var warmUp = options.Seconds(44, "--warm-up", "unmeasured seconds, for all loads together");
        var build = options.Build();
        return options.Runs(async () =>
        {
            var ring = FollowBenchmark.NewRing(build());
            using var benchmark = new FollowBenchmark(ring, rate(), turn());
            return await ComparisonCommand.Finish(benchmark.Run(warmUp(), rounds()), [ring], options.Cancellation);
        });
    }
}
