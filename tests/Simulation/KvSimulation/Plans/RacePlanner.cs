using KvHistory;

namespace KvSimulation.Plans;

/// <summary>Draws the requests that race for the <see cref="TransactionKeys"/>.</summary>
/// <param name="firstNumber">And upwards.</param>
/// <param name="rate">Races in a second.</param>
internal abstract class RacePlanner(RunOptions options, string stream, int firstNumber, double rate)
    : OperationPlanner(options, stream, firstNumber, rate)
{
    protected const int Savers = 2;

    /// <summary>Each key adds to every listing, so a long run pauses between its generations.</summary>
    protected const int MostGenerations = 12;

    private int _number = firstNumber;

    /// <summary>Of the present generation of keys.</summary>
    protected string Prefix { get; set; } = "";

    protected StepPlanner Steps => new(Chance, Prefix);

    protected TimeSpan Length => Options.Latencies.Transaction;

    protected int NextNumber() => _number++;

    /// <summary>Some run out of time, or lose their client, in the middle of the protocol.</summary>
    protected PlannedTransaction Transaction(PlannedOperation drawn, List<PlannedStep> steps)
    {
        var usual = drawn.Timeout * (Options.IsCalm ? TransactionRequest.Deadlines : 2);
        var timeout = Chance.Chance(0.08) ? Chance.Between(Length / 10, Length) : usual;
        var planned = new PlannedTransaction(drawn.Number, drawn.At, drawn.Client, drawn.Node, steps, timeout);
        return Chance.Chance(0.04) ? planned with { Patience = Chance.Between(TimeSpan.Zero, Length) } : planned;
    }

    protected List<PlannedRequest> Gets(PlannedOperation drawn, IReadOnlyList<string> names)
    {
        var keys = Steps.Some(names, Options.HasBatches && Chance.Chance(0.5) ? names.Count : 1);
        var get = Alone(drawn, OperationKind.Get, keys[0]) with { Batch = keys.Count > 1 ? drawn.Number : null };
        return [get, .. keys.Skip(1).Select(key => get with { Number = NextNumber(), Key = key })];
    }

    protected PlannedOperation Write(PlannedOperation drawn, string key) =>
        Alone(drawn, Chance.Chance(0.75) ? OperationKind.Put : OperationKind.Delete, key) with
        {
            Condition = Steps.DrawCondition() is var condition and not PlannedCondition.LatestValue
                ? condition
                : PlannedCondition.LatestTag,
        };

    /// <summary>Those with the usual timeout soon abort a transaction; the others have time to wait for it.</summary>
    protected PlannedOperation Alone(PlannedOperation drawn, OperationKind kind, string key)
    {
        var longer = Chance.Chance(0.5) ? Options.IntentDelay : TimeSpan.Zero;
        return drawn with
        {
            Kind = kind,
            Key = key,
            Quorum = Quorum.Majority(Options.Copies),
            UsesDefaults = true,
            Timeout = drawn.Timeout + longer,
            Patience = drawn.Patience + longer,
            TimeToLive = Steps.DrawTimeToLive(kind, key),
        };
    }

    protected PlannedRange Listing(PlannedOperation drawn) => new(
        drawn.Number, drawn.At, drawn.Client, drawn.Node, IsCluster: true, Prefix,
        $"{KeyPrefix.Of(Prefix).End}", Limit: null, Chunks: null)
    {
        Timeout = Options.RangeTimeout,
        PageSize = 2 + Chance.Next(8),
    };

    /// <summary>Its view opens just before the race or during it, and may stay open for the next few.</summary>
    protected PlannedSave Save(TimeSpan at, int firstClient)
    {
        var number = NextNumber();
        var prefix = Prefix + (Chance.Chance(0.15) ? TransactionKeys.AccountPrefix : "");
        var start = Chance.Between(at > Length ? at - Length : TimeSpan.Zero, at + Length);
        var pause = Chance.Chance(0.5) ? Length : TimeSpan.FromMilliseconds(700);
        return new PlannedSave(
            number, start, firstClient + (number % Savers), Chance.Next(Options.Machines), prefix,
            PageSize: 1 + Chance.Next(3), Options.RangeTimeout)
        {
            Pause = Chance.Between(TimeSpan.Zero, pause),
            ClosedAfter = Chance.Chance(0.25) ? Chance.Between(TimeSpan.Zero, 2 * pause) : null,
        };
    }
}
