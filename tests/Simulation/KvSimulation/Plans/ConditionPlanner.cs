using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws races for a few keys with conditional writes: up to four clients begin within milliseconds. All requests of
/// these keys are quorums of the ring's copies, as conditional writes are.
/// </summary>
internal sealed class ConditionPlanner(RunOptions options)
    : OperationPlanner(
        options, "conditions", FirstNumber, options.RaceShare * (options.IsCalm ? 1 : options.Members is null ? 3 : 5))
{
    /// <summary>Clients of their own, so that other requests do not delay the start of a race.</summary>
    public const int Clients = 6;

    /// <summary>Has plain writes and every condition.</summary>
    public const string Mixed = "mixed";

    /// <summary>Likewise, and its values expire.</summary>
    private const string Brief = BriefPlanner.KeyPrefix + "-mixed";

    /// <summary>Is taken, renewed and released. It has no plain writes, which might explain a fault away.</summary>
    private const string Lease = BriefPlanner.KeyPrefix + "-lease";

    /// <summary>Is often deleted and rarely used, so that its tombstones are purged.</summary>
    private const string Sparse = "sparse";

    private const int FirstNumber = 4_000_000;

    private static readonly TimeSpan[] Spreads = [.. new[] { 1, 4, 4, 30 }.Select(ms => TimeSpan.FromMilliseconds(ms))];

    private static readonly (TimeSpan Least, TimeSpan Most) Life =
        (TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(2500));

    public static IReadOnlyList<string> Keys { get; } = [Lease, Brief, Mixed, Sparse];

    public override IEnumerable<PlannedOperation> Plan()
    {
        var (number, client) = (FirstNumber, 0);
        for (var at = NextPause(); at < Options.Length - Spreads[^1]; at += NextPause())
        {
            var (key, spread) = (DrawKey(), Spreads[Chance.Next(Spreads.Length)]);
            var awaited = DrawSwitch(0.4);
            for (var racers = 1 + Chance.Next(4); racers > 0; racers--)
            {
                var start = at + Chance.Between(TimeSpan.Zero, spread);
                var drawn = Draw(number++, start, Options.Clients + (client++ % Clients));
                yield return On(key, drawn with { AwaitsStep = awaited });
            }
        }
    }

    protected override string DrawKey() => Chance.Next(20) switch
    {
        < 9 => Mixed,
        < 15 => Lease,
        < 18 => Brief,
        _ => Sparse,
    };

    protected override OperationKind DrawKind() => Chance.Next(10) switch
    {
        < 6 => OperationKind.Put,
        < 7 => OperationKind.Delete,
        _ => OperationKind.Get,
    };

    private PlannedOperation On(string key, PlannedOperation drawn)
    {
        var isDeletion = key == Sparse && drawn.Kind == OperationKind.Put && Chance.Chance(0.5);
        var kind = isDeletion ? OperationKind.Delete : drawn.Kind;
        var condition = kind == OperationKind.Get ? PlannedCondition.None : DrawCondition(key);
        var expires = kind == OperationKind.Put && key is Brief or Lease && Chance.Chance(key == Lease ? 1 : 0.7);
        var isDefault = condition != PlannedCondition.None || !drawn.Quorum.IsMajority;
        return drawn with
        {
            Key = key,
            Kind = kind,
            Condition = condition,
            Quorum = isDefault ? Quorum.Majority(Options.Copies) : drawn.Quorum,
            UsesDefaults = drawn.UsesDefaults || condition != PlannedCondition.None,
            TimeToLive = expires ? Chance.Between(Life.Least, Life.Most) : null,
        };
    }

    private PlannedCondition DrawCondition(string key) => Chance.Next(10) switch
    {
        < 4 => PlannedCondition.LatestTag,
        < 5 => PlannedCondition.OwnTag,
        < 6 => PlannedCondition.Absent,
        < 8 when key == Lease => PlannedCondition.Absent,
        _ when key == Lease => PlannedCondition.LatestTag,
        < 7 => PlannedCondition.Present,
        _ => PlannedCondition.None,
    };
}
