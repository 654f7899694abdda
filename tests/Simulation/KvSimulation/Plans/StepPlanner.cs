using System.Globalization;
using KvHistory;

namespace KvSimulation.Plans;

/// <summary>Draws the steps of transactions.</summary>
/// <param name="prefix">Of the generation of their keys.</param>
internal sealed class StepPlanner(SimulationRandom chance, string prefix)
{
    private static readonly (TimeSpan Least, TimeSpan Most) Life =
        (TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(2500));

    /// <summary>Any operations and conditions on two or three keys, and now and then on one.</summary>
    public List<PlannedStep> Mix() =>
        [.. Some(TransactionKeys.Mixed, chance.Chance(0.1) ? 1 : 2 + chance.Next(2)).Select(On)];

    /// <summary>Reads all the keys.</summary>
    public List<PlannedStep> Audit(IReadOnlyList<string> names) =>
        [.. names.Select(name => new PlannedStep(OperationKind.Get, prefix + name))];

    /// <summary>Keeps the sum of the accounts, since it applies only to the balances that it was made from.</summary>
    public List<PlannedStep> Transfer()
    {
        var amount = 1 + chance.Next(100);
        return [.. Some(TransactionKeys.Accounts, 2).Zip(
            new[] { amount, -amount },
            (key, by) => new PlannedStep(OperationKind.Put, key, PlannedCondition.LatestValue) { By = by })];
    }

    public List<PlannedStep> Rename()
    {
        var (keys, isBlind) = (Some(TransactionKeys.Names, 2), chance.Chance(0.6));
        return
        [
            new(OperationKind.Delete, keys[0], isBlind ? PlannedCondition.None : PlannedCondition.LatestTag),
            new(OperationKind.Put, keys[1], isBlind ? PlannedCondition.None : PlannedCondition.Absent),
        ];
    }

    /// <summary>Takes the amount from one counter, and gives it to one or two others.</summary>
    public List<PlannedStep> Order(long amount) =>
    [
        .. Some(TransactionKeys.Counters, chance.Chance(0.7) ? 2 : 3)
            .Select((key, index) => Add(key, index == 0 ? -amount : amount)),
    ];

    /// <summary>Mostly adds, but also any other operation and condition. Half of them use a register too.</summary>
    /// <param name="amount">No other request for these counters has this power of two.</param>
    public List<PlannedStep> OnCounters(long amount) =>
    [
        .. Some(TransactionKeys.Counters, 1 + chance.Next(2)).Select(key => OnCounter(key, amount)),
        .. Some(TransactionKeys.Mixed.Take(1), chance.Next(2)).Select(On),
    ];

    public PlannedStep On(string key)
    {
        var kind = chance.Next(10) switch
        {
            < 5 => OperationKind.Put,
            < 6 => OperationKind.Delete,
            _ => OperationKind.Get,
        };
        return new PlannedStep(kind, key, DrawCondition()) { TimeToLive = DrawTimeToLive(kind, key) };
    }

    /// <summary>Most are true, since one false condition refuses the whole.</summary>
    public PlannedCondition DrawCondition() => chance.Next(20) switch
    {
        < 3 => PlannedCondition.LatestTag,
        < 5 => PlannedCondition.LatestValue,
        < 6 => PlannedCondition.Present,
        < 7 => chance.Chance(0.5) ? PlannedCondition.Absent : PlannedCondition.OwnTag,
        _ => PlannedCondition.None,
    };

    public TimeSpan? DrawTimeToLive(OperationKind kind, string key) =>
        kind is not (OperationKind.Get or OperationKind.Delete)
        && (key == prefix + TransactionKeys.Brief || TransactionKeys.IsCounter(key)) && chance.Chance(0.4)
            ? chance.Between(Life.Least, Life.Most)
            : null;

    /// <summary>Different keys, in any order.</summary>
    public List<string> Some(IEnumerable<string> names, int count) =>
        [.. names.OrderBy(_ => chance.NextDouble()).Take(count).Select(name => prefix + name)];

    /// <summary>A put may leave a text, or a number from which any later add of one sign overflows.</summary>
    private PlannedStep OnCounter(string key, long amount)
    {
        if (chance.Chance(0.7))
        {
            var add = Add(key, chance.Chance(0.3) ? -amount : amount);
            return add with { TimeToLive = DrawTimeToLive(OperationKind.Add, key) };
        }

        var number = (chance.Chance(0.15) ? long.MaxValue - amount : amount).ToString(CultureInfo.InvariantCulture);
        return On(key) with { Value = chance.Chance(0.2) ? $"text{number}" : number };
    }

    /// <summary>A bound near the amount refuses by the counter's sign, and tries the edge on an absent key.</summary>
    private PlannedStep Add(string key, long by)
    {
        long? bound = chance.Chance(0.3) ? by + chance.Next(3) - 1 : null;
        var hasBoth = chance.Chance(0.3);
        return new PlannedStep(OperationKind.Add, key)
        {
            By = by,
            Min = hasBoth || by < 0 ? bound : null,
            Max = hasBoth || by > 0 ? bound : null,
        };
    }
}
