using System.Globalization;
using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws bursts of increments, mostly through one node so that they share an entry, among other requests for the same
/// key. Each increment of a key adds or subtracts another power of two, so a sum tells which ones it contains. When the
/// powers are used up, the next key follows.
/// </summary>
internal sealed class CounterPlanner(RunOptions options)
    : OperationPlanner(options, "counters", FirstNumber, options.RaceShare * (options.Members is null ? 1.5 : 3))
{
    public const int Clients = 8;

    private const string KeyPrefix = BriefPlanner.KeyPrefix + "-counter";
    private const int FirstNumber = 6_000_000;
    private const int Powers = 48;

    /// <summary>Each key adds to every listing, so a long run pauses between its counters.</summary>
    private const int MostKeys = 40;

    private static readonly TimeSpan Spread = TimeSpan.FromMilliseconds(4);

    private int _number = FirstNumber;

    public static bool IsCounter(string key) =>
        key.StartsWith(KeyPrefix, StringComparison.Ordinal) || TransactionKeys.IsCounter(key);

    public override IEnumerable<PlannedOperation> Plan()
    {
        var (key, power) = (0, 0);
        var spread = Spread + Options.Latencies.RoundTrip + Options.Latencies.Sync;
        for (var at = NextPause(); at < Options.Length - spread; at += NextPause() + Options.Latencies.Round)
        {
            var node = Chance.Next(Options.Machines);
            var awaited = DrawSwitch(0.3);
            for (var left = Chance.Chance(Options.IsCalm ? 0.7 : 0.2) ? 1 : 2 + Chance.Next(6); left > 0; left--)
            {
                var drawn = Draw(at + Chance.Between(TimeSpan.Zero, spread), power++);
                var through = Chance.Chance(0.7) ? node : drawn.Node;
                yield return drawn with { Key = $"{KeyPrefix}{key}", Node = through, AwaitsStep = awaited };
            }

            if (power <= Powers - Clients)
                continue;
            (key, power) = (key + 1, 0);
            at = new TimeSpan(Math.Max(at.Ticks, Options.Length.Ticks / MostKeys * key));
        }
    }

    protected override OperationKind DrawKind() => Chance.Next(23) switch
    {
        < 14 => OperationKind.Add,
        < 16 => OperationKind.Put,
        < 17 => OperationKind.Delete,
        < 20 => OperationKind.Get,
        _ => OperationKind.Expire,
    };

    private PlannedOperation Draw(TimeSpan at, int power)
    {
        var drawn = Draw(_number++, at, Options.Clients + ConditionPlanner.Clients + (_number % Clients));
        var isConditional = drawn.Kind is not (OperationKind.Get or OperationKind.Add) && Chance.Chance(0.5);
        var expires = drawn.Kind == OperationKind.Expire
            ? Chance.Chance(0.7)
            : drawn.Kind is OperationKind.Put or OperationKind.Add && Chance.Chance(0.4);
        drawn = drawn with
        {
            Quorum = Quorum.Majority(Options.Copies),
            UsesDefaults = true,
            Retries = 0,
            By = (Chance.Chance(0.3) ? -1L : 1L) << power,
            Value = DrawValue(power),
            Condition = isConditional ? (PlannedCondition)(1 + Chance.Next(4)) : PlannedCondition.None,
            TimeToLive = expires ? Chance.Between(TimeSpan.FromMilliseconds(20), TimeSpan.FromSeconds(4)) : null,
        };
        return drawn.Kind == OperationKind.Add && Chance.Chance(0.3) ? WithBounds(drawn) : drawn;
    }

    /// <summary>
    /// A bound near the amount refuses by the counter's sign, which each increment decides anew, and tries the edge on
    /// an absent key. With both bounds there, the counter is usually beyond the one behind it.
    /// </summary>
    private PlannedOperation WithBounds(PlannedOperation increment)
    {
        var (bound, hasBoth) = (increment.By + Chance.Next(3) - 1, Chance.Chance(0.5));
        return increment with
        {
            Min = hasBoth || increment.By < 0 ? bound : null,
            Max = hasBoth || increment.By > 0 ? bound : null,
        };
    }

    /// <summary>
    /// Text, a number from which any later increment of one sign overflows, or an ordinary one. Only this put has the
    /// power, so no other write leads to its value.
    /// </summary>
    private string DrawValue(int power) => Chance.Next(8) switch
    {
        0 => $"text{power}",
        1 => (long.MaxValue - (1L << power)).ToString(CultureInfo.InvariantCulture),
        2 => (long.MinValue + (1L << power)).ToString(CultureInfo.InvariantCulture),
        _ => (1L << power).ToString(CultureInfo.InvariantCulture),
    };
}
