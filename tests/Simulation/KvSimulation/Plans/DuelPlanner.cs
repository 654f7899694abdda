using KvHistory;
using KvMessages.Replica;

namespace KvSimulation.Plans;

/// <summary>
/// Draws duels on three nodes. A node whose links lag begins a plain write. A rival on the second node overtakes it,
/// but the rival's entry does not reach the first node, and the third node crashes. So the write gets one acceptance,
/// one refusal and one failure. After a plain rival, only a replacement of its version can save it. A conditional rival
/// has lifted it on one replica, so the ballot that finishes the write finds a leading attempt.
/// </summary>
internal sealed class DuelPlanner(RunOptions options)
    : OperationPlanner(options, "duels", FirstNumber, RateOf(options))
{
    public const int Nodes = 3;

    private const int FirstNumber = 9_000_000;
    private const int FirstOfFaults = -13_000_000;

    /// <summary>A message takes from half of this to all of it.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromMilliseconds(40);

    /// <summary>Longer than a client's way to its node, and than a tick of the clocks.</summary>
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(3);

    /// <summary>Long enough for one write to all replicas, and too short for the answer to another.</summary>
    private static readonly TimeSpan Loss = TimeSpan.FromMicroseconds(50);

    private int _number = FirstNumber;
    private int _faultNumber = FirstOfFaults;

    /// <summary>A ballot sends its entry within so long.</summary>
    private TimeSpan Patience => (4 * Lag) + (2 * Options.Latencies.Round);

    private string Key => Options.HasConditions ? ConditionPlanner.Mixed : "hot0";

    public IEnumerable<PlanElement> Elements()
    {
        for (var at = NextPause(); at < Options.Length - Patience; at += NextPause())
        {
            foreach (var element in Duel(at))
                yield return element;
        }
    }

    private static double RateOf(RunOptions run) => (run.IsConcentrated ? 1 : 0.2) / run.FaultInterval.TotalSeconds;

    private List<PlanElement> Duel(TimeSpan at)
    {
        var lagging = Chance.Next(Nodes);
        var second = (lagging + 1 + Chance.Next(Nodes - 1)) % Nodes;
        var third = Nodes - lagging - second;
        var isBallot = Options.HasConditions && Chance.Chance(0.5);
        var rival = Put(at + Step, client: 1, second);
        // A ballot must need the first node's promise. A plain rival that knew of the crash would wait for a version.
        var crashAt = isBallot ? at : rival.At + Step;
        var loss = new BadLink(lagging, second, Loss: 1, Duplication: 0, Reordering: 0, TimeSpan.Zero);
        var lostWrite = new Ambush(CodeSteps.Sent(typeof(WriteReplica)), loss, Victims.AsPlanned, Patience);
        return
        [
            Planned(at, Lag, new BadLink(lagging, second, Loss: 0, Duplication: 0, Reordering: 0, Lag)),
            Planned(at, Lag, new BadLink(lagging, third, Loss: 0, Duplication: 0, Reordering: 0, Lag)),
            Planned(rival.At, Loss, lostWrite with { Passer = second }),
            Planned(crashAt, Chance.Between(Lag, TimeSpan.FromSeconds(1)), new Crash(third)),
            Put(at, client: 0, lagging),
            isBallot ? Conditional(rival) : rival,
        ];
    }

    private PlannedOperation Put(TimeSpan at, int client, int node) => Draw(_number++, at, client) with
    {
        Node = node,
        Kind = OperationKind.Put,
        Key = Key,
        Quorum = Quorum.Majority(Options.Copies),
    };

    /// <summary>Its claim holds up the other ballot until its deadline.</summary>
    private PlannedOperation Conditional(PlannedOperation put) =>
        put with { Condition = PlannedCondition.Present, UsesDefaults = true, Timeout = Patience, Retries = 0 };

    private PlannedFault Planned(TimeSpan at, TimeSpan length, Fault fault) => new(_faultNumber--, at, length, fault);
}
