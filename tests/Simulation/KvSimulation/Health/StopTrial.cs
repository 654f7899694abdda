using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Health;

/// <summary>Carries out one of the stops that <c>can-stop</c> has approved, and writes to each set of owners.</summary>
/// <param name="perform">Lets clients make these requests, and returns when they have ended.</param>
internal sealed class StopTrial(
    SimulationWorld world, Cluster cluster, Plan plan, History history, Action<IEnumerable<PlannedRequest>> perform)
{
    private const int FirstNumber = 11_000_000;

    private static readonly TimeSpan UntilTheEnd = TimeSpan.FromDays(1);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Wrong clocks can fail a write whatever the disks do, so a run with one has no trial.</summary>
    public void Run(IEnumerable<Machine[]> approved, Abilities abilities)
    {
        if (cluster.Health.HasWrongClocks || Choose(approved) is not { } stopping)
            return;
        Stop(stopping);
        var since = world.Ticks;
        perform([.. Writes(abilities, stopping)]);
        foreach (var write in history.Operations.Where(operation => operation.Start >= since))
        {
            cluster.Reached.Add("health: write after an approved stop");
            if (!write.IsAcknowledged)
                cluster.HealthWatch.Object($"can-stop approved {Machine.Names(stopping)}, and a write failed: {write}");
        }
    }

    /// <summary>The stop that takes the most from the ring. A paused node would get the signal only later.</summary>
    private static Machine[]? Choose(IEnumerable<Machine[]> approved) => approved
        .Where(subject => !Array.Exists(subject, machine => machine.Hardware.Process.IsStopped))
        .MaxBy(subject => (subject.Count(Abilities.CanCommit), subject.Count(Abilities.Runs)));

    private void Stop(Machine[] stopping)
    {
        history.Add(new Event(world.Ticks, $"operator: can-stop approves {Machine.Names(stopping)}"));
        var running = stopping.Where(Abilities.Runs).ToList();
        var processes = running.ConvertAll(machine => machine.Hardware.Process);
        running.ForEach(machine => machine.Stop(UntilTheEnd));
        if (!world.RunUntil(() => processes.TrueForAll(process => process.IsDead), Patience))
            throw new SimulationException($"{Machine.Names(running)} did not stop within {Patience}");
        world.RunFor(cluster.Latencies.Recovery);
    }

    /// <summary>Of keys that the load has used, so that the other checkers judge these writes too.</summary>
    private IEnumerable<PlannedOperation> Writes(Abilities abilities, Machine[] stopping) => plan.Keys
        .Where(key => key.StartsWith("cold", StringComparison.Ordinal))
        .Select(key => (Key: key, Owners: OwnersOf(key)))
        .DistinctBy(one => Machine.Names(one.Owners))
        .Select((one, index) => new PlannedOperation(
            FirstNumber + index, TimeSpan.Zero, Client: 0, abilities.CoordinatorFor(one.Owners, stopping)!.Number,
            OperationKind.Put, one.Key, Quorum.Majority(plan.Options.Copies), Timeout, 2 * Timeout, Retries: 0));

    private Machine[] OwnersOf(string key) =>
        [.. cluster.ReplicasOf(key, plan.Options.Copies).Select(number => cluster.Machines[number])];
}
