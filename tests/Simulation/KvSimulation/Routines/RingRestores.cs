using KvHistory.Promises;
using KvNode.Restore;
using KvSimulation.Faults;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Routines;

/// <summary>Backs up all members, loses all machines a little later, and founds a new ring from the backups.</summary>
internal sealed class RingRestores(
    SimulationWorld world, Cluster cluster, Fleet fleet, DataLosses losses, Rollbacks rollbacks)
{
    /// <summary>Slow tables stand for PostgreSQL, of which nodes make no backups.</summary>
    public IEnumerable<string>? Begin(MemberChange change, TimeSpan length)
    {
        if (cluster.HasBufferedTables || fleet.RingAtRest() is not { Copies: { } copies }
            || !fleet.Settled.All(cluster.Rings.HasShed))
            return null;
        Machine[] members = [.. fleet.Settled];
        var founders = change.Step == MemberStep.Relocate
            ? Relocate(members, copies, change.Through)
            : Array.ConvertAll(members, member => new Founder(member, member));
        return Restore(founders, copies, length);
    }

    /// <summary>Takes the spare machines first. One founder may start empty, where the other backups suffice.</summary>
    private Founder[] Relocate(Machine[] members, int copies, int pick)
    {
        Machine?[] backups = (pick % 4) switch
        {
            1 when members.Length < cluster.Machines.Count => [.. members, null],
            2 when Math.Min(copies, members.Length) >= 3 => [null, .. members[1..]],
            _ => [.. members],
        };
        cluster.Reached.Add(members.Length > copies ? "relocated with more nodes than copies" : "relocated");
        cluster.Reached.Add("founder without a backup", backups.Count(backup => backup is null));
        var machines = cluster.Machines.Except(members).Concat(Enumerable.Reverse(members));
        return [.. machines.Zip(backups, (machine, backup) => new Founder(machine, backup))];
    }

    private IEnumerable<string> Restore(Founder[] founders, int copies, TimeSpan length)
    {
        var backedUp = world.Ticks;
        losses.ForgetBackups();
        losses.BackUpAll();
        foreach (var wait in fleet.Wait(length / 2))
            yield return wait;

        fleet.GiveUp(new Setback(world.Ticks, _ => true) { BackTo = backedUp }, "all nodes restored");
        Found(founders, copies, length / 16);
        // They hold writes that are now given up.
        losses.ForgetBackups();
        rollbacks.ForgetSnapshots();
        while (!fleet.AllKnowTheRing || !founders.All(founder => RecordOf(founder) is { IsMerged: true }))
            yield return "the restored nodes have not founded a ring, and merged their backups";
        foreach (var loss in founders.Select(founder => RecordOf(founder)!.Loss).OfType<RestoreLoss>())
            fleet.Objections.Add($"enough backups were restored, but a node reports that {loss}");
    }

    /// <param name="pause">Between two starts.</param>
    private void Found(Founder[] founders, int copies, TimeSpan pause)
    {
        string[] addresses = [.. founders.Select(founder => founder.Machine.Address)];
        fleet.Founding = fleet.Founding with { Ring = addresses, DefaultFrom = copies };
        // Backups do not say how new the dropped tombstones were, so no clock may be earlier than the old ring's.
        var reached = cluster.Machines.Max(machine => machine.Clock.Highest);
        foreach (var machine in cluster.Machines)
        {
            machine.Clock.AdvanceTo(reached);
            fleet.Empty(machine);
            (machine.Config, machine.IsInUse) = (fleet.Founding, addresses.Contains(machine.Address));
        }

        foreach (var (turn, (machine, backup)) in founders.Index())
        {
            if (backup is null || losses.TryRestore(backup, machine, pick: 0))
                world.After(pause * turn, machine.StartUnlessRunning);
        }
    }

    private static RestoreRecord? RecordOf(Founder founder) =>
        RestoreRecord.Read(new SimulatedRestore(founder.Machine.Hardware.Disk).Value);

    /// <param name="Backup">The machine whose backup it gets; null = none.</param>
    private sealed record Founder(Machine Machine, Machine? Backup);
}
