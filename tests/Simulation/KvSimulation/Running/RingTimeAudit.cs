using KvNode.Clock;
using KvSimulation.Health;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Compares the nodes' ring time with the true time, in runs where all clocks jump ahead. It sees a wrong time
/// even if no request or sweep happens to use it.
/// </summary>
internal sealed class RingTimeAudit(SimulationWorld world, Cluster cluster, Plan plan)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Allows for probes, and is far less than any jump.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    private readonly TimeSpan _began = world.Now;
    private readonly List<PlannedFault> _faults = [.. plan.Faults];
    private readonly HashSet<string> _reached = [];

    private TimeSpan Elapsed => world.Now - _began;

    /// <summary>Call it when the load begins.</summary>
    public void Begin()
    {
        if (_faults.Find(planned => planned.Fault is ClocksAhead) is { } jump)
            Look(jump);
    }

    private void Look(PlannedFault jump)
    {
        if (Elapsed >= plan.Options.Length)
            return;
        world.After(LookInterval, () => Look(jump));
        foreach (var machine in cluster.Machines.Where(Abilities.Runs))
        {
            var clock = machine.Node!.Replication.Clock;
            if (!cluster.Health.HasHadMajority(machine) && !clock.Keeper.WasAgreed)
                continue;
            JudgeRequests(machine, clock, jump);
            JudgeHold(machine, clock, jump);
        }
    }

    private static TimeSpan End(PlannedFault planned) => planned.At + planned.For;

    /// <summary>Requests follow the jump at once, and follow its correction unless the jump has lasted.</summary>
    private void JudgeRequests(Machine machine, HybridClock clock, PlannedFault jump)
    {
        if (_faults.Exists(other => other != jump && Elapsed >= other.At && Elapsed < End(other) + Tolerance))
            return;
        if (Elapsed > jump.At + Tolerance && Elapsed < End(jump))
            Expect(machine, clock.Expiry.Now, ((ClocksAhead)jump.Fault).By, "requests follow a jump");
        else if (Elapsed > End(jump) + Tolerance && ClockJumpPlanner.IsBriefJump(jump))
            Expect(machine, clock.Expiry.Latest, TimeSpan.Zero, "requests return with the clocks");
    }

    /// <summary>What cannot be undone follows the jump only once it has lasted.</summary>
    private void JudgeHold(Machine machine, HybridClock clock, PlannedFault jump)
    {
        var lasted = (Elapsed < End(jump) ? Elapsed : End(jump)) - jump.At;
        var length = ClockJumpPlanner.IsBriefJump(jump) ? "brief" : "lasting";
        if (lasted < ClockJumpPlanner.Hold)
        {
            long[] held = [clock.Keeper.Saved!.Time, clock.Now, clock.Expiry.Held, clock.Expiry.SweepUpTo ?? 0];
            if (Lead(held.Max()) > Tolerance)
                cluster.HealthWatch.Object($"n{machine.Number} has followed a jump of the clocks before it had lasted");
            if (clock.Comparison.Lead < 0)
                Count(machine.ServesSince > _began + jump.At ? "jump held after a restart" : $"{length} jump held");
        }
        else if (lasted > ClockJumpPlanner.Hold + Tolerance
            && _faults.TrueForAll(planned => planned == jump || End(planned) < jump.At + ClockJumpPlanner.Hold))
        {
            Expect(machine, clock.Expiry.Held, ((ClocksAhead)jump.Fault).By, "lasting jump followed");
        }
    }

    private void Expect(Machine machine, long time, TimeSpan lead, string situation)
    {
        Count(situation);
        if ((Lead(time) - lead).Duration() > Tolerance)
            cluster.HealthWatch.Object($"the ring time of n{machine.Number} is wrong; expected: {situation}");
    }

    private TimeSpan Lead(long time) =>
        DateTimeOffset.FromUnixTimeMilliseconds(time) - (world.Options.Epoch + world.Now);

    /// <summary>Once in a run, so that the sums count seeds.</summary>
    private void Count(string situation) =>
        cluster.Reached.Add($"ring time: {situation}", _reached.Add(situation) ? 1 : 0);
}
