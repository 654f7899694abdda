namespace KvSimulation.Plans;

/// <summary>
/// Draws faults that follow the code, like FoundationDB's <c>BUGGIFY</c>. A seed picks a few <see cref="CodeSteps"/>,
/// and sets ambushes of its kinds of fault at each, again and again. Each step has ambushes of its own, so a frequent
/// one takes none from a rare one. A few requests wait for the step too.
/// </summary>
internal sealed class AmbushPlanner(RunOptions options)
    : OperationPlanner(options, "ambushes", FirstNumber, rate: options.Members is null ? 0.3 : 0.2)
{
    /// <summary>The faults of machines that an ambush may have. The others act slowly, so their moment matters little.
    /// </summary>
    public const FaultKinds Effects =
        FaultKinds.OfMachines & ~(FaultKinds.Clock | FaultKinds.FarClock | FaultKinds.Rolling);

    private const int FirstNumber = 60_000_000;
    private const int RequestsOfAmbush = 3;

    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(4);

    private static readonly MemberStep[] Changes =
    [
        MemberStep.Join, MemberStep.Leave, MemberStep.Cancel, MemberStep.Empty, MemberStep.Empty, MemberStep.Restore,
        MemberStep.Remove, MemberStep.RollBack, MemberStep.RollBack,
    ];

    private static readonly string[] OfPlainRequests =
        ["WriteReplica", "Journaled", "ReadReplica", "Held", "Superseded", "Restamp", "Flush", "journal", "Hints"];

    private readonly FaultPlanner _faults = new(options, "effects of ambushes", Effects, TimeSpan.Zero, firstNumber: 0);
    private int _number = FirstNumber;

    /// <summary>The seed's picks: one or two steps for each of a few of its kinds, and any others by chance.</summary>
    private IReadOnlyList<string> Steps => field ??=
    [
        .. Topics().SelectMany(StepsOf)
            .Union(CodeSteps.WithinNodes.Where(_ => Chance.Chance(0.02)))
            .Union(CodeSteps.OfMessages.Where(_ => Chance.Chance(0.01))),
    ];

    /// <summary>About how long the nodes take for what a step begins.</summary>
    private TimeSpan Aftermath => Options.Latencies.Transaction;

    public IEnumerable<PlanElement> Elements() => Steps.SelectMany(ElementsAt);

    /// <summary>Turns most faults of a calm run into ambushes with one victim, which wait only briefly.</summary>
    public PlannedFault Aim(PlannedFault planned)
    {
        var patience = Options.Latencies.Recovery;
        return Steps.Count > 0 && planned.At + patience < Options.Length && Chance.Chance(0.6)
            ? planned with { Fault = new Ambush(One(Steps), planned.Fault, Victims.Passer, patience) }
            : planned;
    }

    /// <summary>For each kind in the run, words in the names of the steps that it is likely to pass.</summary>
    private IEnumerable<string[]> Topics()
    {
        var changes = Options.Members is null ? FaultKinds.None : Options.Faults;
        (bool IsOn, string[] Words)[] topics =
        [
            (Options.Members is null || Chance.Chance(0.4), OfPlainRequests),
            (Options.HasConditions, ["Prepare", "Promised"]),
            (Options.HasTransactions, ["Transaction", "Forward", "PivotBegun"]),
            (Options.HasWatches, ["Changes"]),
            (Options.HasRanges, ["Scan"]),
            (Options.HasAsyncDurability, ["the state", "RefillEnded"]),
            ((changes & (FaultKinds.Move | FaultKinds.Copies | FaultKinds.Zones)) != 0, ["Move", "the ring"]),
            (changes.HasFlag(FaultKinds.Move), ["MoveSwitched", "MoveShareFetched", "the marks"]),
            ((changes & (FaultKinds.Loss | FaultKinds.NewDisks | FaultKinds.Disaster)) != 0, ["Refill", "Repair"]),
            (changes.HasFlag(FaultKinds.Rollback), ["Rollback", "Refill", "the history"]),
        ];
        var drawn = topics.Where(topic => topic.IsOn).Select(topic => topic.Words);
        // Faults at too many steps would leave no time for moves and refills to end.
        return drawn.OrderBy(_ => Chance.NextDouble()).Take(Options.Members is null ? 3 : 2);
    }

    private IEnumerable<string> StepsOf(string[] words) => CodeSteps.WithinNodes.Concat(CodeSteps.OfMessages)
        .Where(step => words.Any(word => step.Contains(word, StringComparison.Ordinal)))
        .OrderBy(_ => Chance.NextDouble()).Take(Chance.Chance(0.3) ? 2 : 1);

    /// <summary>Each ambush waits until the next one is set. Some come with others, for the same pass.</summary>
    private IEnumerable<PlanElement> ElementsAt(string step)
    {
        var end = Options.Length - (2 * Aftermath);
        for (TimeSpan at = NextPause() / 4, next; at < end; at = next)
        {
            next = new[] { at + Aftermath + NextPause(), end }.Min();
            var skips = Chance.Chance(0.5) ? 0 : Chance.Next(Options.Machines);
            for (var left = One([1, 1, 1, 2]); left > 0 && DrawEffect() is { } effect; left--)
            {
                var length = (Shortest * Math.Pow(Longest / Shortest, Chance.NextDouble())) + Options.Latencies.Round;
                var ambush = Draw(step, effect, next - at) with { Skips = skips };
                yield return new PlannedFault(-_number++, at, length, ambush);
            }

            foreach (var request in Requests(at))
                yield return request with { AwaitsStep = step };
        }
    }

    private Ambush Draw(string step, Fault effect, TimeSpan patience)
    {
        Victims[] owners = [Victims.FormerOwners, Victims.FormerOwners, Victims.NewOwners];
        Victims[] victims = [Victims.Passer, Victims.Passer, Victims.Others, .. Options.Members is null ? [] : owners];
        return new Ambush(step, effect, One(victims), patience)
        {
            Delay = Chance.Chance(0.65) ? TimeSpan.Zero : Aftermath * Math.Pow(Chance.NextDouble(), 3),
            Count = effect is MemberChange or ZoneOutage ? 1 : One([1, 1, 2, 2, 3]),
            Pick = Chance.Next(MemberChange.Picks),
        };
    }

    /// <returns>Null if the run has no fault that could be one.</returns>
    private Fault? DrawEffect()
    {
        var changes = Array.FindAll(
            Changes, step => Options.Members is not null && Options.Faults.HasFlag(MemberChange.KindOf(step)));
        var fault = _faults.DrawAny();
        if (changes.Length > 0 && Chance.Chance(0.25))
            return new MemberChange(One(changes), Chance.Next(MemberChange.Picks), Chance.Next(MemberChange.Picks));
        // A link's usual trouble would spare most of the few messages that matter.
        return fault is BadLink link && Chance.Chance(0.7)
            ? link with { Duplication = One([0, 0, 1]), Delay = TimeSpan.FromMilliseconds(One([0, 25, 100, 300])) }
            : fault;
    }

    private IEnumerable<PlannedRequest> Requests(TimeSpan at)
    {
        for (var left = RequestsOfAmbush; left > 0; left--)
            yield return Draw(_number++, at + (Shortest * Chance.NextDouble()), Chance.Next(Options.Clients));
        if (!Options.HasRanges || Options.Members is null)
            yield break;
        yield return new PlannedRange(
            _number++, at, Chance.Next(Options.Clients), Chance.Next(Options.Machines), IsCluster: true, "a",
            EndKey: null, Limit: null, Chunks: null)
        {
            Timeout = Options.RangeTimeout,
        };
    }

    private T One<T>(IReadOnlyList<T> choices) => choices[Chance.Next(choices.Count)];
}
