using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws what lies in wait for the planned changes of the members: crashes at their saves, lost disks after their
/// switches, and slow scans of keys that were written too late for the copy.
/// </summary>
internal sealed class MoveAmbushPlanner(RunOptions options)
    : OperationPlanner(options, "ambushes of moves", FirstNumber, options.Rate)
{
    private const int FirstNumber = 30_000_000;
    private const int ScansOfMove = 6;
    private const int Thinning = 6;

    /// <summary>About the time from a command to its switch, if all nodes are well.</summary>
    private static readonly TimeSpan Copying = TimeSpan.FromMilliseconds(400);

    private static readonly TimeSpan LongestCrash = TimeSpan.FromSeconds(2);

    /// <summary>Below the nodes' idle timeout for ranges.</summary>
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(4);

    private static readonly string[] Keys = [.. Enumerable.Range(10, 16).Select(number => $"moved{number}")];

    private int _number = FirstNumber;

    /// <summary>Pages of a few keys, and hints that come too late to hide what a move's copy lacks.</summary>
    public static IReadOnlyList<string> SettingsOf(RunOptions options) => HasSlowScans(options)
        ? ["kv.range.scan-limit = 4", "kv.hints.batch = 1", "kv.hints.min-rate = 5", "kv.hints.max-rate = 5"]
        : [];

    /// <summary>A stage ends only while all nodes are well, so amid all faults few scans would meet one.</summary>
    public static IEnumerable<PlannedFault> Thin(RunOptions options, IEnumerable<PlannedFault> faults) =>
        HasSlowScans(options) && options.Faults == FaultKinds.All
            ? faults.Where((_, index) => index % Thinning == Thinning - 1)
            : faults;

    public IEnumerable<PlanElement> Elements(IReadOnlyList<PlannedFault> planned)
    {
        var changes = planned.Where(one => one.Fault is MemberChange).DistinctBy(one => one.At).ToList();
        var moves = changes.FindAll(one => one.Fault.Kind == FaultKinds.Move && one.At + Copying < Options.Length);
        var crashes = changes.Where(_ => Chance.Chance(0.4)).Select(change => CrashAfter(change.At));
        var others = HasSlowScans(Options)
            ? [.. Writes(TimeSpan.Zero), .. moves.SelectMany(ScansAcross)]
            : moves.Where((_, index) => index == 0 || Chance.Chance(0.3)).SelectMany(move => LossAfter(move.At));
        return [.. crashes.Where(crash => Options.Faults.HasFlag(crash.Fault.Kind)), .. others];
    }

    private static bool HasSlowScans(RunOptions options) =>
        options is { HasMoveAmbushes: true, Latencies.IsSlow: false }
        && new SimulationRandom(options.Seed, "slow scans").Chance(0.5);

    private PlannedFault CrashAfter(TimeSpan at) => new(-_number++, at, Within(LongestCrash), new CrashAtSave(
        Chance.Chance(0.5) ? FaultKinds.Crash : FaultKinds.Power,
        Chance.Chance(0.5) ? SavedFile.Ring : SavedFile.Watermarks,
        IsAfter: Chance.Chance(0.5),
        Skips: Chance.Next(3 * Options.Machines),
        Options.Length - at));

    private IEnumerable<PlanElement> LossAfter(TimeSpan at)
    {
        var step = Chance.Chance(0.6) ? MemberStep.Empty : MemberStep.Restore;
        var loss = new MemberChange(step, Chance.Next(MemberChange.Picks), Chance.Next(MemberChange.Picks));
        var writing = Chance.Between(Copying / 2, Copying);
        var ambush = new LossAtSwitch(loss, Options.Length - at - writing);
        if (!Options.Faults.HasFlag(ambush.Kind))
            yield break;
        yield return new PlannedFault(-_number++, at, writing, ambush);
        foreach (var write in Writes(at))
            yield return write with { At = at + Within(Copying / 10), AwaitsSwitch = true };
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
        AwaitsSwitch = Chance.Chance(0.7),
        Stall = Chance.Between(Copying, LongestStall),
    };

    private TimeSpan Within(TimeSpan most) => Chance.Between(TimeSpan.Zero, most);
}
