using static KvSimulation.Plans.MemberStep;

namespace KvSimulation.Tests.Members;

/// <summary>Runs in which members change.</summary>
public sealed class MemberChangeTests
{
    private const int Seeds = 2;

    private static readonly MemberStep[][] Tour =
        [[Join, TakeIn], [Join, Join], [Empty], [Leave, Remove], [Restore], [Replace], [Leave, Leave]];

    private static readonly string[] Kinds =
    [
        "ring grown to 3", "ring grown to 5", "ring shrunk to 3", "ring shrunk to 1", "backup restored", "step: empty",
        "step: remove", "served while copying", "served while catching up", "tombstone dropped under load",
        "conditional: applied while catching up", "watch: synced during a move", "watch: reset midway",
    ];

    [SimulatedFact]
    public void A_ring_grows_shrinks_and_heals_with_all_promises_kept()
    {
        var tour = Run(FromOneToFiveAndBack());

        Assert.All(Kinds, kind => Assert.True(tour.Reached[kind] > 0, $"no {kind} among {tour.Reached}"));
    }

    [SimulatedFact, Needs(Need.Time)]
    public void Random_changes_keep_all_promises_and_a_seed_repeats_its_steps()
    {
        var traces = Enumerable.Range(1, Seeds).Select(TraceOf).ToList();

        Assert.Equal(traces[0], TraceOf(1));
    }

    private static Plan FromOneToFiveAndBack()
    {
        var pause = TimeSpan.FromSeconds(2);
        var load = Plan.Of(MemberProfile.Of(seed: 1, nodes: 1) with
        {
            Faults = FaultKinds.None,
            Conditions = ConditionUse.Mixed,
            Watches = true,
            LongGrace = false,
            Length = pause * (Tour.Length + 3),
            Set = ["kv.repair { move-rate = 32MiB, interval = 900ms }", "akka.simulation.longest-sync = 2ms"],
        });
        var changes = Tour.SelectMany((steps, turn) => steps.Select((step, index) => new PlannedFault(
            -1 - (2 * turn) - index, pause * (turn + 1), TimeSpan.Zero, new MemberChange(step, index, Through: 0))));
        return load with { Elements = [.. load.Elements.Concat(changes).OrderBy(element => element.At)] };
    }

    private static ulong TraceOf(int seed) => Run(Plan.Of(MemberProfile.Of((ulong)seed))).Trace;

    private static RunResult Run(Plan plan)
    {
        var result = SimulationRun.Of(plan);
        Assert.True(result.Objections.Count == 0, $"seed {plan.Options.Seed}: {string.Join('\n', result.Objections)}");
        return result;
    }
}
