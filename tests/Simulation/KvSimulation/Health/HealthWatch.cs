using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Health;

namespace KvSimulation.Health;

/// <summary>
/// Holds what each node says of itself against its disk, throughout a run: it is not ready while that has long been
/// broken, and has no fault of its storage while that has long been well. It also keeps all objections about health.
/// </summary>
internal sealed class HealthWatch(SimulationWorld world, Cluster cluster)
{
    private const NodeFaults OfStorage = NodeFaults.CannotRead | NodeFaults.CannotWrite | NodeFaults.DiskFull
        | NodeFaults.SlowStorage | NodeFaults.FailingReads;

    /// <summary>A commit may wait for the one before, and for a trim of the journal.</summary>
    private const int SyncsOfACommit = 3;

    /// <summary>The verdict remembers failed requests and absences, but for less than this.</summary>
    private static readonly TimeSpan Recovery = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private readonly OrderedDictionary<string, TimeSpan> _objections = [];
    private readonly HashSet<(Machine, string)> _counted = [];

    /// <summary>Each with the time at which it was first raised.</summary>
    public IEnumerable<string> Objections =>
        _objections.Select(objection => $"{objection.Value.TotalMilliseconds:F3} ms: {objection.Key}");

    public void Object(string objection) => _objections.TryAdd(objection, world.Now);

    /// <summary>Looks at the nodes from now on.</summary>
    public void Begin()
    {
        foreach (var machine in cluster.Machines.Where(Abilities.Runs))
        {
            if (machine.Disk.IsLongBroken)
                JudgeBroken(machine);
            else if (machine.Disk.IsLongWell && !HasExcuse(machine))
                JudgeWell(machine);
        }

        world.After(LookInterval, Begin);
    }

    /// <summary>Once all faults are mended and all moves have ended, every member must call the ring healthy.</summary>
    public void AwaitHealthy()
    {
        var end = world.Now + Recovery;
        for (var doubters = Doubters(cluster.Members); doubters.Count > 0; doubters = Doubters(doubters.Keys))
        {
            if (world.Now > end)
            {
                foreach (var (machine, doubt) in doubters)
                    Object($"after all had healed n{machine.Number} does not call the ring healthy: {doubt}");
                return;
            }

            world.RunFor(LookInterval);
        }

        cluster.Reached.Add("health: healed ring is healthy");
    }

    /// <summary>Its syncs are too slow for its deadline, or an exception may have failed its first commit.</summary>
    private bool HasExcuse(Machine machine) => SyncsOfACommit * cluster.Latencies.Sync >= machine.Deadline
        || (world.Now < machine.ServesSince + DiskRecord.Notice
            && cluster.Answers.HasFailedSince(machine, "journal-log", machine.ServesSince));

    private void JudgeBroken(Machine machine)
    {
        CountOnce(machine, $"health: running on a {machine.Disk.Trouble} disk");
        if (machine.Node!.Status.IsReady)
            Object($"n{machine.Number} is called ready, although it has long been unable to commit");
    }

    private void JudgeWell(Machine machine)
    {
        CountOnce(machine, machine.Disk.WasEverBad ? "health: mended disk is well"
            : machine.Hardware.Disk.SyncDelay > TimeSpan.Zero ? "health: slow disk is well"
            : "health: quick disk is well");
        if ((machine.Node!.Replication.Peers.Self.Faults & OfStorage) is not NodeFaults.None and var faults)
            Object($"n{machine.Number} blames its storage, which has long been well: {faults}");
    }

    private void CountOnce(Machine machine, string kind) =>
        cluster.Reached.Add(kind, _counted.Add((machine, kind)) ? 1 : 0);

    private Dictionary<Machine, string> Doubters(IEnumerable<Machine> machines)
    {
        var calls = machines.Select(machine => (Machine: machine, Report: Inquiry.ReportOf(machine))).ToList();
        world.Await(Task.WhenAll(calls.Select(call => call.Report)), 2 * Inquiry.Patience);
        return calls.Select(call => (call.Machine, Doubt: DoubtOf(call.Machine, call.Report.Result)))
            .Where(call => call.Doubt is not null).ToDictionary(call => call.Machine, call => call.Doubt!);
    }

    private static string? DoubtOf(Machine machine, ClusterReport? report) =>
        report?.Health is not { } health || machine.Node is not { } node ? "it does not answer"
        : health.Status != RingVerdict.Healthy ? VerdictCheck.TextOf(health)
        : LocalVerdict.Of(node.Replication).Report() is { Status: not RingVerdict.Healthy } local
            ? $"by its probes, {VerdictCheck.TextOf(local)}"
        : null;
}
