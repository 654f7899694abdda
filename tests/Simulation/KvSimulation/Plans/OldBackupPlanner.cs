using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws joins of nodes that bring an old backup, and ranges and listings from each switch on. They cover the keys that
/// <see cref="Routines.OldBackups"/> has deleted since.
/// </summary>
internal sealed class OldBackupPlanner(RunOptions options)
    : OperationPlanner(options, "old backups", FirstNumber, options.Rate)
{
    private const int FirstNumber = 50_000_000;
    private const int ScansOfJoin = 8;

    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(12);

    private int _number = FirstNumber;

    public static IReadOnlyList<string> Keys { get; } = [.. Enumerable.Range(10, 12).Select(number => $"gone{number}")];

    public IEnumerable<PlanElement> Elements()
    {
        foreach (var key in Keys)
            yield return Draw(_number++, Within(Options.Length), AnyClient()) with { Key = key };
        // The first join comes before other moves have taken the spare machines.
        for (var at = TimeSpan.Zero; at < Options.Length; at += Within(LongestPause))
        {
            var (whom, through) = (Chance.Next(MemberChange.Picks), Chance.Next(MemberChange.Picks));
            var join = new MemberChange(MemberStep.JoinRestored, whom, through);
            yield return new PlannedFault(-_number++, at, For: TimeSpan.Zero, join);
            for (var scan = 0; scan < ScansOfJoin; scan++)
                yield return Scan(at + Within(scan * LongestPause / 64));
        }
    }

    protected override OperationKind DrawKind() => OperationKind.Get;

    private PlannedRange Scan(TimeSpan at) => new(
        _number++, at, AnyClient(), Chance.Next(Options.Machines), IsCluster: true, Keys[0], EndKey: "gonf",
        Limit: null, Chunks: null)
    {
        Timeout = Options.RangeTimeout,
        PageSize = Chance.Chance(0.5) ? Keys.Count : null,
        AwaitsStep = DrawSwitch(0.5),
    };

    private int AnyClient() => Chance.Next(Options.Clients);

    private TimeSpan Within(TimeSpan most) => Chance.Between(TimeSpan.Zero, most);
}
