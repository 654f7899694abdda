using static KvSimulation.Plans.MemberStep;

namespace KvSimulation.Tests.Members;

/// <summary>Runs with zones. They share one process, since its start costs as much as several runs.</summary>
public sealed class ZoneTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(3);

    /// <summary>The first outage holds up the move until it is cancelled.</summary>
    private static readonly Fault[][] Tour =
    [
        [new MemberChange(CancelZones, 0, 0), new ZoneOutage(OutageKind.Pause, 1) { Awaits = ZoneStage.Copying }],
        [],
        [new MemberChange(EmptyZone, 0, 0)],
        [new MemberChange(Rezone, 0, 1), new ZoneOutage(OutageKind.Power, 0) { Awaits = ZoneStage.Switched }],
        [new MemberChange(ReplaceDead, 2, 0)],
        [new MemberChange(RestoreAll, 0, 0)],
    ];

    [SimulatedFact, Needs(Need.Time)]
    public void A_ring_serves_without_any_one_zone_and_keeps_all_promises_while_zones_change()
    {
        Reaches(
            EachOutageInTurn(), "zone drill", "progress: read without a zone", "progress: write without a zone",
            "progress: condition without a zone", "progress: listing without a zone",
            "progress: synced without a zone");
        Reaches(
            EachChangeInTurn(), "zone drill", "zones applied later", "zones cancelled", "zones changed",
            "zone outage during an apply", "zone outage at a switch", "zone refilled", "step: replacedead",
            "all nodes restored");
    }

    [Fact]
    public void Zones_add_their_own_faults_and_leave_the_rest_of_a_plan_as_it_is()
    {
        var zoned = ZoneProfile.Of(MemberProfile.Of(seed: 3)) with { Length = TimeSpan.FromMinutes(2) };
        var isOfZones = Plan.Of(zoned).Faults
            .ToLookup(planned => planned.Fault.Kind is FaultKinds.Outage or FaultKinds.Zones);

        Assert.Equal(
            Plan.Of(zoned with { Zones = null }).Faults.Select(planned => planned.ToString()),
            isOfZones[false].Select(planned => planned.ToString()));
        Assert.Equal(
            Enum.GetValues<OutageKind>().Length + 3,
            isOfZones[true].DistinctBy(planned => planned.Fault.ToString()).Count());
    }

    private static Plan EachOutageInTurn() => InTurn(
        CalmProfile.Of(seed: 1) with { Nodes = 6, Zones = new ZoneOptions("abc"), Watches = true, Rate = 2 },
        [.. Enum.GetValues<OutageKind>().Select((how, turn) => new Fault[] { new ZoneOutage(how, turn) })],
        1.5 * Pause);

    private static Plan EachChangeInTurn() => InTurn(
        MemberProfile.Of(seed: 1, nodes: 5) with
        {
            Zones = new ZoneOptions("abc", Unzoned: 1),
            Members = new MemberOptions(DefaultFrom: 3, From: 3, DefaultShare: 1, Fewest: 3),
            Conditions = ConditionUse.Mixed,
            Clients = 2,
            Rate = 4,
            Set =
            [
                "kv.replication.default-from = 3", "kv.repair { move-rate = 32MiB, interval = 4s }",
                "akka.simulation.longest-sync = 2ms", $"{SimulatedStorage.BufferedKey} = off",
            ],
        },
        Tour,
        Pause);

    private static Plan InTurn(RunOptions options, Fault[][] turns, TimeSpan pause)
    {
        var load = Plan.Of(options with { Faults = FaultKinds.None, Length = pause * (turns.Length + 1) });
        var planned = turns.SelectMany((faults, turn) => faults.Select(
            (fault, index) => new PlannedFault(-1 - (2 * turn) - index, pause * (turn + 0.6), pause / 3, fault)));
        return load with { Elements = [.. load.Elements.Concat(planned).OrderBy(element => element.At)] };
    }

    private static void Reaches(Plan plan, params string[] kinds)
    {
        var run = SimulationRun.Of(plan);
        Assert.True(run.Objections.Count == 0, string.Join('\n', run.Objections));
        Assert.All(kinds, kind => Assert.True(run.Reached[kind] > 0, $"no {kind} among {run.Reached}"));
    }
}
