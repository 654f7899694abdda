using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws duels on three nodes. A node whose links lag begins a plain write. A rival on the second node overtakes it,
/// and the third crashes, so the write has one acceptance, one refusal and one failure: only a replacement of its
/// version can save it. Or the third is the rival, and crashes in its ballot, so that a ballot must finish the write.
/// </summary>
internal sealed class DuelPlanner(RunOptions options)
    : OperationPlanner(options, "duels", FirstNumber, 1 / (AmbushPlanner.Rarer * options.FaultInterval.TotalSeconds))
{
    public const int Nodes = 3;

    private const int FirstNumber = 9_000_000;
    private const int FirstOfFaults = -13_000_000;

    /// <summary>A message takes from half of this to all of it.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromMilliseconds(40);

    /// <summary>The rival begins within so long, while the first write is on its way.</summary>
    private static readonly TimeSpan Lead = Lag / 4;

    private int _number = FirstNumber;
    private int _faultNumber = FirstOfFaults;

    public IEnumerable<PlanElement> Elements()
    {
        for (var at = NextPause(); at < Options.Length - Lag; at += NextPause())
        {
            foreach (var element in Duel(at))
            {
                if (element is not PlannedFault planned || Options.Faults.HasFlag(planned.Fault.Kind))
                    yield return element;
            }
        }
    }

    private List<PlanElement> Duel(TimeSpan at)
    {
        var lagging = Chance.Next(Nodes);
        var second = (lagging + 1 + Chance.Next(Nodes - 1)) % Nodes;
        var third = Nodes - lagging - second;
        var rivalAt = at + Chance.Between(TimeSpan.Zero, Lead);
        var downFor = Chance.Between(Lag, TimeSpan.FromSeconds(1));
        var isBallot = Options.HasConditions && Chance.Chance(0.5);
        var rival = Put(rivalAt, client: 1, isBallot ? third : second);
        return
        [
            Planned(at, 2 * Lag, new BadLink(lagging, second, Loss: 0, Duplication: 0, Reordering: 0, Lag)),
            Planned(at, 2 * Lag, new BadLink(lagging, third, Loss: 0, Duplication: 0, Reordering: 0, Lag)),
            Put(at, client: 0, lagging),
            isBallot ? rival with { Condition = PlannedCondition.Present, UsesDefaults = true } : rival,
            Planned(rivalAt, downFor, isBallot ? new CrashInBallot(third, Lead) : new Crash(third)),
        ];
    }

    private PlannedOperation Put(TimeSpan at, int client, int node) => Draw(_number++, at, client) with
    {
        Node = node,
        Kind = OperationKind.Put,
        Key = Options.HasConditions ? ConditionPlanner.Mixed : "hot0",
        Quorum = Quorum.Majority(Options.Copies),
    };

    private PlannedFault Planned(TimeSpan at, TimeSpan length, Fault fault) => new(_faultNumber--, at, length, fault);
}
