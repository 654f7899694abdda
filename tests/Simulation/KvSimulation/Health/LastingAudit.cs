using KvMessages.Peer;
using KvSimulation.Plans;

namespace KvSimulation.Health;

/// <summary>
/// Waits until only the lasting faults of a run are left, and have had time to be noticed. Then it asks every running
/// node for the ring's verdict, and which nodes and zones may stop, and holds the answers against the
/// <see cref="Abilities"/> of the machines.
/// </summary>
internal sealed class LastingAudit(SimulationWorld world, Cluster cluster, Plan plan, StopTrial trial)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>For a journal's backoff after a short fault, and for peers to give up on a silent node.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private readonly List<PlannedFault> _lasting = [.. plan.Faults.Where(LastingPlanner.IsLasting)];

    /// <param name="loadBegan">The time from which the plan counts.</param>
    /// <exception cref="SimulationException">A node without a lasting fault does not come back, or answer.</exception>
    public void Run(TimeSpan loadBegan)
    {
        var lastChange = plan.Faults.Select(one => _lasting.Contains(one) ? one.At : one.LatestEnd)
            .Append(cluster.Refusals.ArePossible ? plan.Options.Length : TimeSpan.Zero).Max();
        AwaitNotice(loadBegan + lastChange);
        AwaitEndOfSymptoms();
        CountSituation();
        var abilities = new Abilities(world, cluster, plan.Options.Copies);
        var approved = new List<Machine[]>();
        foreach (var (asked, inquiry) in Inquire())
        {
            new VerdictCheck(cluster, abilities).Judge(asked, inquiry.Report);
            approved.AddRange(Subjects().Where(subject => IsRightlyApproved(subject, asked, inquiry, abilities)));
        }

        trial.Run(approved, abilities);
    }

    private void AwaitNotice(TimeSpan lastChange)
    {
        var calm = lastChange + Settling + cluster.Latencies.Recovery;
        for (var end = world.Now + Patience; world.Now < calm || !cluster.Machines.All(IsSettled);)
        {
            if (world.Now > end)
            {
                var late = Machine.Names(cluster.Machines.Where(machine => !IsSettled(machine)));
                throw new SimulationException($"{late} did not come back within {Patience} beside the lasting faults");
            }

            world.RunFor(LookInterval);
        }
    }

    /// <summary>Nodes remember the failures and absences of the short faults, and refuse stops meanwhile.</summary>
    private void AwaitEndOfSymptoms()
    {
        var end = world.Now + TimeSpan.FromMinutes(1);
        while (world.Now < end && cluster.Machines.Where(Abilities.Runs).Any(SeesSymptoms))
            world.RunFor(LookInterval);
    }

    private static bool SeesSymptoms(Machine machine) => machine.Node?.Replication.Peers is { } peers
        && peers.Others.Append(peers.Self).Any(peer => peer.Symptoms != NodeFaults.None);

    private bool IsSettled(Machine machine) => machine.Disk.IsBroken
        ? machine.Disk.IsLongBroken
        : _lasting.Exists(planned => planned.Fault == new Crash(machine.Number))
            || (!machine.IsEnding && machine.ServesSince + cluster.Latencies.Recovery <= world.Now)
            || machine.Hardware.Process.IsStopped;

    private void CountSituation()
    {
        foreach (var planned in _lasting)
        {
            var when = planned.At < plan.Options.Length ? "under load" : "idle";
            cluster.Reached.Add(planned.Fault is DiskTrouble disk
                ? $"health: {cluster.Machines[disk.Node].Disk.Trouble} disk, {when}"
                : $"health: broken disk beside a {planned.Fault.Kind.ToString().ToLowerInvariant()}");
        }

        cluster.Reached.Add("health: two broken disks", cluster.Machines.Count(one => one.Disk.IsBroken) / 2);
    }

    /// <summary>A node with a broken disk may end instead of answering.</summary>
    private IEnumerable<(Machine Asked, Inquiry Inquiry)> Inquire()
    {
        var calls = cluster.Machines.Where(Abilities.Runs).Select(one => (Asked: one, Call: Inquiry.Through(one)))
            .ToList();
        world.RunUntil(() => calls.TrueForAll(one => one.Call.IsCompleted), Patience);
        foreach (var (asked, call) in calls)
        {
            if (call is { IsCompleted: true, Result: { } inquiry })
                yield return (asked, inquiry);
            else if (Abilities.CanCommit(asked))
                throw new SimulationException($"n{asked.Number} does not say which nodes can stop");
        }
    }

    private IEnumerable<Machine[]> Subjects() => cluster.Machines.Select(machine => new[] { machine })
        .Concat(cluster.Zones.OfMembers().Select(zone => zone.ToArray()).Where(zone => zone.Length > 1));

    private bool IsRightlyApproved(Machine[] subject, Machine asked, Inquiry inquiry, Abilities abilities)
    {
        var unwritable = abilities.Unwritable(subject);
        if (inquiry.RefusalToStop(subject) is not null)
        {
            cluster.Reached.Add(unwritable is null ? "health: harmless stop refused" : "health: harmful stop refused");
            return false;
        }

        cluster.Reached.Add(subject switch
        {
            [var one] => $"health: stop of {(Abilities.CanCommit(one) ? "a healthy" : "a faulty")} node approved",
            _ => "health: stop of a zone approved",
        });
        if (unwritable is not null)
        {
            cluster.HealthWatch.Object($"can-stop through n{asked.Number} approves {Machine.Names(subject)}, "
                + $"which leaves the partitions of {Machine.Names(unwritable)} without a majority that can commit");
        }

        return unwritable is null;
    }
}
