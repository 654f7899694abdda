using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Turns some of the other planners' operations into batches, by adding gets, puts and deletes of other keys. So
/// batches hold every kind of operation, take part in races, and meet the faults and switches that are aimed at those.
/// </summary>
internal sealed class BatchPlanner(RunOptions options) : OperationPlanner(options, "batches", FirstNumber, options.Rate)
{
    private const int FirstNumber = 10_000_000;
    private const double Share = 0.2;

    private int _number = FirstNumber;

    public IEnumerable<PlanElement> Extend(IEnumerable<PlanElement> elements) => elements.SelectMany(
        IEnumerable<PlanElement> (element) =>
            element is PlannedOperation one && Chance.Chance(Share * Options.Emphasis) ? BatchAround(one) : [element]);

    protected override string DrawKey() => Chance.Next(10) switch
    {
        < 3 => $"hot{Chance.Next(Options.HotKeys)}",
        < 4 => $"{BriefPlanner.KeyPrefix}{Chance.Next(BriefPlanner.Keys)}",
        _ => $"cold{Chance.Next(Options.ColdKeys)}",
    };

    /// <summary>As over HTTP, a key appears once, and all operations have the same quorum and timeout.</summary>
    private List<PlannedOperation> BatchAround(PlannedOperation operation)
    {
        var member = operation with { Batch = operation.Number };
        var keys = Enumerable.Range(0, 1 + Chance.Next(Chance.Chance(0.05) ? 40 : 5)).Select(_ => DrawKey());
        var batch = keys.Except([member.Key]).Select(key => DrawBeside(member, key)).ToList();
        batch.Insert(Chance.Next(batch.Count + 1), member);
        return batch;
    }

    private PlannedOperation DrawBeside(PlannedOperation member, string key)
    {
        var drawn = member with
        {
            Number = _number++,
            Kind = DrawKind(),
            Key = key,
            Condition = PlannedCondition.None,
            By = 0,
            Value = null,
            TimeToLive = null,
            Retries = Math.Min(member.Retries, 1),
        };
        return drawn is { Kind: OperationKind.Put, IsOfBriefKey: true }
            ? drawn with { TimeToLive = Chance.Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(3)) }
            : drawn;
    }
}
