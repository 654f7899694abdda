using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws two stories of a move that take more coincidences than drawn ambushes bring together: a lost disk after a
/// member has missed a switch, and slow scans of keys that were written too late for the copy.
/// </summary>
internal sealed class MovePlanner(RunOptions options)
    : OperationPlanner(options, "ambushes of moves", FirstNumber, options.Rate)
{
    private const int FirstNumber = 30_000_000;
    private const int ScansOfMove = 6;

    /// <summary>About the time from a command to its switch, if all nodes are well.</summary>
    private static readonly TimeSpan Copying = TimeSpan.FromMilliseconds(400);

    /// <summary>Half of it is enough for the early nodes to start, find each other and attempt a refill.</summary>
    private static readonly TimeSpan LongAbsence = TimeSpan.FromSeconds(6);

    /// <summary>Below the nodes' idle timeout for ranges.</summary>
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(4);

    private static readonly string[] Keys = [.. Enumerable.Range(10, 16).Select(number => $"moved{number}")];

    private int _number = FirstNumber;

    /// <summary>Pages of a few keys, and hints that come too late to hide what a move's copy lacks.</summary>
    public static IReadOnlyList<string> SettingsOf(RunOptions options) => HasSlowScans(options)
        ? ["kv.range.scan-limit = 4", "kv.hints.batch = 1", "kv.hints.min-rate = 5", "kv.hints.max-rate = 5"]
        : [];

    public IEnumerable<PlanElement> Elements(IReadOnlyList<PlannedFault> planned)
    {
        var moves = planned.Where(one => one.Fault.Kind == FaultKinds.Move && one.At + Copying < Options.Length)
            .DistinctBy(one => one.At);
        if (HasSlowScans(Options))
            return [.. Writes(TimeSpan.Zero), .. moves.SelectMany(ScansAcross)];
        return Options.Faults.HasFlag(FaultKinds.Loss | FaultKinds.Crash)
            ? moves.Where((_, index) => index == 0 || Chance.Chance(0.15)).SelectMany(move => LossAfter(move.At))
            : [];
    }

    private static bool HasSlowScans(RunOptions options) =>
        options is { HasMoveAmbushes: true, MayMove: true, HasRanges: true, Latencies.IsSlow: false }
        && new SimulationRandom(options.Seed, "slow scans").Chance(0.5);

    /// <summary>
    /// A member crashes before it hears of the switch, and clients write. Then a new owner loses its disk and all nodes
    /// crash. Those two return first.
    /// </summary>
    private IEnumerable<PlanElement> LossAfter(TimeSpan at)
    {
        var step = Chance.Chance(0.6) ? MemberStep.Empty : MemberStep.Restore;
        var loss = new MemberChange(step, Chance.Next(MemberChange.Picks), Chance.Next(MemberChange.Picks));
        var writing = Chance.Between(Copying / 2, Copying);
        var longAbsence = Chance.Between(LongAbsence / 2, LongAbsence);
        return
        [
            AtSwitch(new Crash(0), Victims.Others, TimeSpan.Zero, writing + Within(Copying / 2)),
            AtSwitch(loss, Victims.NewOwners, writing, Within(Copying / 2)),
            AtSwitch(new Crash(0), Victims.All, writing, longAbsence),
            .. Writes(at).Select(write => write with { At = at + Within(Copying / 10), AwaitsStep = CodeSteps.Switch }),
        ];

        PlannedFault AtSwitch(Fault effect, Victims victims, TimeSpan delay, TimeSpan length) => new(
            -_number++, at, length, new Ambush(CodeSteps.Switch, effect, victims, Options.Length - at - writing)
            {
                Delay = delay,
                Count = victims == Victims.All ? Options.Machines : 1,
                Pick = Chance.Next(MemberChange.Picks),
            });
    }

    private IEnumerable<PlanElement> ScansAcross(PlannedFault move)
    {
        // Only if several nodes come at once does a partition lose all its former owners.
        if (move.Fault is MemberChange { Step: MemberStep.Join or MemberStep.TakeIn } change)
        {
            for (var others = Chance.Next(Options.Machines); others > 0; others--)
                yield return move with { Number = -_number++, Fault = change with { Step = MemberStep.Join } };
        }

        foreach (var write in Writes(move.At))
            yield return write;
        for (var scan = 0; scan < ScansOfMove; scan++)
            yield return Scan(move.At + Within(Copying / 10), Keys[Chance.Next(Keys.Length * 2 / 3)]);
    }

    private IEnumerable<PlannedOperation> Writes(TimeSpan from) => Keys.Select(
        key => Draw(_number++, from + Within(Copying), Chance.Next(Options.Clients)) with
        {
            Kind = Chance.Chance(0.8) ? OperationKind.Put : OperationKind.Delete,
            Key = key,
        });

    private PlannedRange Scan(TimeSpan at, string firstKey) => new(
        _number++, at, Chance.Next(Options.Clients), Chance.Next(Options.Machines), IsCluster: true, firstKey,
        EndKey: "movee", Limit: null, Chunks: null)
    {
        Timeout = Options.RangeTimeout,
        PageSize = Chance.Chance(0.3) ? Keys.Length : null,
        AwaitsStep = DrawSwitch(0.7),
        Stall = Chance.Between(Copying, LongestStall),
    };

    private TimeSpan Within(TimeSpan most) => Chance.Between(TimeSpan.Zero, most);
}
