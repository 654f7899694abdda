using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws what the clients do with a few keys of their own on which some values expire, others are for ever and some are
/// deleted.
/// </summary>
internal sealed class BriefPlanner(RunOptions options)
    : OperationPlanner(options, "operations on brief values", firstNumber: 1_000_000, RateOf(options))
{
    public const string KeyPrefix = "brief";

    public const int Keys = 3;

    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(100);

    protected override PlannedOperation Draw(int number, TimeSpan at, int client)
    {
        var operation = base.Draw(number, at, client);
        return operation.Kind == OperationKind.Put && Chance.Chance(0.75)
            ? operation with { TimeToLive = DrawTimeToLive() }
            : operation;
    }

    protected override string DrawKey() => $"{KeyPrefix}{Chance.Next(Keys)}";

    private static double RateOf(RunOptions run) => run.Rate * (run.IsConcentrated ? run.Emphasis / 3 : 1 / 8.0);

    /// <summary>Up to the length of the run, and as often between 0.1 s and 1 s as between 1 s and 10 s.</summary>
    private TimeSpan DrawTimeToLive() => Shortest * Math.Pow(Options.Length / Shortest, Chance.NextDouble());
}
