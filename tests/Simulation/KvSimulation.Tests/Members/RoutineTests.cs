using static KvSimulation.Plans.MemberStep;

namespace KvSimulation.Tests.Members;

/// <summary>Each routine and mistake of the operator once, under load and without other faults.</summary>
public sealed class RoutineTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2.5);

    /// <summary>An even or odd pick chooses between the two ways of a routine.</summary>
    private static readonly MemberChange[] Tour =
    [
        new(EarlierFolder, 0, 1), new(OtherFolder, 1, 0), new(RollBack, 0, 0), new(EmptyAlone, 2, 0),
        new(ReplaceDisks, 0, 0), new(ReplaceDisks, 0, 1), new(Misconfigure, 1, 0), new(LoseMajority, 0, 1),
        new(CopiesCommand, 0, 0), new(LoseMajority, 0, 0), new(RestoreAll, 0, 0), new(Relocate, 0, 1),
        new(CopiesSetting, 0, 0),
    ];

    private static readonly (string Kind, int Times)[] Results =
    [
        ("wrong folder refused", 2), ("rollback noticed", 1), ("lone node rejoined", 1), ("all disks replaced", 2),
        ("next disk after can-stop", 2), ("next disk after ready", 2), ("loss accepted", 2), ("copies changed", 2),
        ("all nodes restored", 2), ("relocated with more nodes than copies", 1), ("founder without a backup", 1),
    ];

    [SimulatedFact]
    public void Each_routine_is_reached_and_keeps_all_promises()
    {
        var reached = Run(Tour, isBuffered: false);
        var withDatabase = Run([new(OtherFolder, 0, 0), new(RollBack, 0, 0)], isBuffered: true);

        Assert.All(
            Enum.GetValues<MemberStep>().Where(step => FaultKinds.Routines.HasFlag(MemberChange.KindOf(step))),
            step => Assert.True(reached[$"step: {new MemberChange(step, 0, 0).Name}"] > 0, $"no {step}: {reached}"));
        Assert.Equal(Results, Results.Select(result => (result.Kind, reached[result.Kind])));
        Assert.Equal((1, 1), (withDatabase["database rolled back"], withDatabase["rollback noticed"]));
    }

    [SimulatedFact]
    public void A_node_whose_database_loses_events_in_a_failover_ends_and_is_refilled()
    {
        var reached = Run([new(RollBack, 0, 2)], isBuffered: true);

        Assert.Equal((1, 1), (reached["failover: events lost"], reached["rollback noticed"]));
    }

    private static Tally Run(MemberChange[] routines, bool isBuffered)
    {
        var load = Plan.Of(MemberProfile.Of(seed: 1, nodes: 3) with
        {
            Members = new MemberOptions(DefaultFrom: 3, From: 3, DefaultShare: 1, Fewest: 3),
            Faults = FaultKinds.None,
            Conditions = ConditionUse.Mixed,
            Clients = 2,
            Rate = 4,
            Length = Pause * (routines.Length + 2),
            Set =
            [
                "kv.replication.default-from = 3", "kv.repair { move-rate = 32MiB, interval = 4s }",
                "akka.simulation.longest-sync = 2ms", $"{SimulatedStorage.BufferedKey} = {(isBuffered ? "on" : "off")}",
            ],
        });
        var planned = routines.Select(
            (change, turn) => new PlannedFault(-1 - turn, Pause * (turn + 1), Pause / 2, change));
        PlanElement[] elements = [.. load.Elements.Concat(planned).OrderBy(element => element.At)];
        var result = SimulationRun.Of(load with { Elements = elements });
        Assert.True(result.Objections.Count == 0, string.Join('\n', result.Objections));
        return result.Reached;
    }
}
