using Simulator;
using KvMessages.Admin;
using KvNode.Admin;
using KvNode.Admin.Moves;
using KvNode.Repair;
using KvSimulation.Faults;
using KvSimulation.Plans;
using KvSimulation.Running;

namespace KvSimulation.Routines;

/// <summary>
/// Replaces the disks of all members, one after the other. The operator looks at no disk, and trusts either the
/// readiness of the last node or <c>pbm kv can-stop</c> for the next.
/// </summary>
internal sealed class DiskReplacement(SimulationWorld world, Cluster cluster, Fleet fleet, DataLosses losses)
{
    /// <summary>Then the operator leaves the other disks as they are.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(12);

    public IEnumerable<string>? Begin(MemberChange change, TimeSpan length)
    {
        if (!losses.Candidates().Any())
            return null;
        var ring = cluster.Rings.Merged;
        // With two copies no node can ever stop.
        var asksFirst = change.Through % 2 == 0 && ring is { Members.Length: > 2, Header.Copies.Current: > 2 };
        return Run([.. fleet.Settled], asksFirst, length / 8, change.Whom);
    }

    private IEnumerable<string> Run(Machine[] machines, bool asksFirst, TimeSpan downFor, int pick)
    {
        Machine? last = null;
        foreach (var machine in machines)
        {
            var mayGo = asksFirst ? CanStop(machine, pick) : () => last is null || last.Node?.Status.IsReady == true;
            for (var end = world.Now + Patience; !mayGo() || !losses.Witnessed().Contains(machine);)
            {
                if (world.Now > end)
                    yield break;
                yield return $"n{machine.Number} may not go yet";
            }

            fleet.Note($"n{machine.Number} gets a new disk");
            if (last is not null)
                cluster.Reached.Add(asksFirst ? "next disk after can-stop" : "next disk after ready");
            fleet.Empty(machine);
            machine.Config = fleet.Joining(machine);
            world.After(downFor, machine.StartUnlessRunning);
            last = machine;
        }

        cluster.Reached.Add("all disks replaced");
    }

    /// <summary>The function gives each answer once, and asks again.</summary>
    private Func<bool> CanStop(Machine machine, int pick)
    {
        Task<Surveyor.Taken?>? asked = null;
        Task<ClusterReport?>? described = null;
        return () =>
        {
            described ??= fleet.Ask<ClusterReport>(Reporter.Name, new Reporter.DescribeAnew(), pick);
            asked ??= fleet.Ask<Surveyor.Taken>(Surveyor.Name, new Surveyor.Take(), pick++);
            if (!asked.IsCompleted || !described.IsCompleted)
                return false;
            (var taken, var report, asked, described) = (asked.Result, described.Result, null, null);
            return taken is not null && report is not null
                && StopRules.Judge(taken.Survey, [machine.Address], report).Refusal is null;
        };
    }
}
