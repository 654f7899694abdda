using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws two clients with streams and two with long polls, and writes that race with the start of a watch. These go to
/// cold keys, where no later write makes up for a missed one.
/// </summary>
internal sealed class WatchPlanner(RunOptions options) : OperationPlanner(options, "watches", FirstNumber, rate: 0.5)
{
    /// <summary>Above the numbers of all other clients.</summary>
    public const int FirstClient = 1000;

    private const int FirstNumber = 5_000_000;

    private int _number = FirstNumber;

    public IEnumerable<PlannedRequest> Requests()
    {
        var narrow = Options.HasTransactions
            ? TransactionKeys.Prefix
            : Pick("cold", "cold1", "hot", BriefPlanner.KeyPrefix);
        string[] polled = Options.HasTransactions
            ? [.. TransactionKeys.Under(TransactionKeys.PrefixOf(generation: 0))]
            : ["hot0", "brief0", .. ConditionPlanner.Keys];
        return
        [
            .. Watches(FirstClient, watch => Stream(watch, "")),
            .. Watches(FirstClient + 1, watch => Stream(watch, narrow)),
            .. Watches(FirstClient + 2, watch => Poll(watch, watch.Key)),
            .. Watches(FirstClient + 3, watch => Poll(watch, Pick(polled))),
        ];
    }

    protected override string DrawKey() => $"cold{Chance.Next(Options.ColdKeys)}";

    protected override OperationKind DrawKind() => Chance.Chance(0.8) ? OperationKind.Put : OperationKind.Delete;

    private IEnumerable<PlannedRequest> Watches(int client, Func<PlannedWatch, PlannedWatch> shape)
    {
        var stay = Options.IsCalm ? Pick(3, 20) : Pick(1, 1, 3);
        for (TimeSpan at = NextPause() / 4, next; at < Options.Length; at = next)
        {
            next = at + (stay * NextPause());
            var delay = Chance.Between(TimeSpan.Zero, Milliseconds(10, 100, 500));
            var write = Draw(_number++, at + delay, Chance.Next(Options.Clients));
            TimeSpan? length = next < Options.Length && Chance.Chance(0.3) ? (next - at) * Chance.NextDouble() : null;
            var watch = shape(new PlannedWatch(
                _number++, at, client, Chance.Next(Options.Machines), write.Key, length, DrawTimeout()));
            yield return watch;
            if (write.At < Options.Length && write.Key.StartsWith(watch.Key, StringComparison.Ordinal))
                yield return write;
        }
    }

    private PlannedWatch Stream(PlannedWatch watch, string prefix) =>
        watch with { Key = prefix, Pause = Milliseconds(0, 0, 0, 30, 300, 1500), Resumes = Chance.Chance(0.85) };

    private PlannedWatch Poll(PlannedWatch watch, string key) =>
        watch with { Key = key, Wait = Milliseconds(0, 500, 3000, 3000, 5000), Pause = Milliseconds(100, 400) };

    private TimeSpan DrawTimeout() => Options.IsCalm
        ? Options.Latencies.Deadline(Latencies.BallotRounds, hasFault: true)
        : Milliseconds(1000, 2000) + (Latencies.PlainRounds * Options.Latencies.Round);

    private TimeSpan Milliseconds(params int[] choices) => TimeSpan.FromMilliseconds(Pick(choices));

    private T Pick<T>(params T[] choices) => choices[Chance.Next(choices.Length)];
}
