using KvSimulation.Faults;
using KvSimulation.Health;
using KvSimulation.Plans;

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
        Task<Inquiry?>? asked = null;
        return () =>
        {
            asked ??= fleet.Inquire(pick++);
            if (!asked.IsCompleted)
                return false;
            (var inquiry, asked) = (asked.Result, null);
            return inquiry is not null && inquiry.RefusalToStop(machine) is null;
        };
    }
}
