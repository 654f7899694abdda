using Simulator;
using KvHistory.Promises;
using KvMessages;
using KvNode.Repair;
using KvNode.Repair.Moves;
using KvNode.Ring;
using KvSimulation.Faults;
using KvSimulation.Plans;
using KvSimulation.Running;

namespace KvSimulation.Routines;

/// <summary>Destroys more disks than a ring survives. The operator accepts the loss, or restores all nodes.</summary>
internal sealed class Disasters(
    SimulationWorld world, Cluster cluster, Fleet fleet, DataLosses losses, Rollbacks rollbacks, MemberOptions options)
{
    /// <summary>Empties a majority of some partition's owners, or all. Another member remembers the ring.</summary>
    public IEnumerable<string>? BeginLoss(MemberChange change, TimeSpan length)
    {
        if (RingAtRest() is not { } ring)
            return null;
        var copies = ring.Copies!.Value;
        var owners = ring.Owners(change.Whom % Key.Partitions, copies).AsSpan().ToArray();
        var takesAll = change.Through % 2 == 0 && owners.Length < ring.Members.Length;
        var victims = takesAll ? owners : owners[..Quorum.Majority(owners.Length).Ack];
        // The store watches over quorums of all owners, not over those of a smaller "from".
        var hidesLoss = options.DefaultShare < 1 && Enumerable.Range(0, Key.Partitions)
            .Any(partition => IsLost(partition, options.From) && !IsLost(partition, copies));
        if (hidesLoss || victims.Length == ring.Members.Length)
            return null;
        var machines = Array.ConvertAll(victims, victim => cluster.MachineAt(victim.Address));
        return Lose(machines, key => IsLost(Key.Of(key).Partition, copies), length, change.Through);

        bool IsLost(int partition, int from) => ring.Owners(partition, from).AsSpan().ToArray() is var replicas
            && replicas.Intersect(victims).Count() >= Quorum.Majority(replicas.Length).Ack;
    }

    /// <summary>Slow tables stand for PostgreSQL, of which nodes make no backups.</summary>
    public IEnumerable<string>? BeginRestore(TimeSpan length) =>
        !cluster.HasBufferedTables && RingAtRest() is { } ring && fleet.Settled.All(cluster.Rings.HasShed)
            ? Restore([.. fleet.Settled], ring.Copies!.Value, length)
            : null;

    private IEnumerable<string> Lose(Machine[] victims, Func<string, bool> isLost, TimeSpan length, int pick)
    {
        fleet.Note($"{string.Join(", ", victims.Select(victim => $"n{victim.Number}"))} lose their disks");
        Array.ForEach(victims, fleet.Empty);
        foreach (var victim in victims)
        {
            victim.Config = fleet.Joining(victim);
            world.After(length / 8, victim.StartUnlessRunning);
        }

        var (earliest, isAccepted) = (world.Now + length / 2, false);
        while (!victims.All(cluster.Rings.IsWhole))
        {
            var asked = fleet.Ask<Surveyor.Taken>(Surveyor.Name, new Surveyor.Take(), pick++);
            do
                yield return "the loss is not accepted, or its refills have not ended";
            while (!asked.IsCompleted);
            if (!isAccepted && Array.Find(victims, victim => victim.Node?.Status.IsReady == true) is { } ready)
                fleet.Objections.Add($"n{ready.Number} is ready, although nobody has accepted the loss of its data");
            if (world.Now < earliest || asked.Result is not { } taken
                || LossRules.Unaccepted(taken.Survey) is not { } loss)
                continue;
            if (!isAccepted)
                GiveUp(new Setback(world.Ticks, isLost), "loss accepted");
            isAccepted = true;
            fleet.Send(loss.Acceptance, pick);
        }

        if (!isAccepted)
            fleet.Objections.Add("a majority of copies was lost, and the refills have ended without an operator");
    }

    /// <summary>Backs up all members, loses all machines a little later, and founds a new ring from that.</summary>
    private IEnumerable<string> Restore(Machine[] members, int copies, TimeSpan length)
    {
        var backedUp = world.Ticks;
        losses.ForgetBackups();
        losses.BackUpAll();
        foreach (var wait in fleet.Wait(length / 2))
            yield return wait;

        GiveUp(new Setback(world.Ticks, _ => true) { BackTo = backedUp }, "all nodes restored");
        string[] addresses = [.. members.Select(member => member.Address)];
        fleet.Founding = fleet.Founding with { Ring = addresses, DefaultFrom = copies };
        // Backups do not say how new the dropped tombstones were, so no clock may be earlier than the old ring's.
        var reached = cluster.Machines.Max(machine => machine.Clock.Highest);
        foreach (var machine in cluster.Machines)
        {
            machine.Clock.AdvanceTo(reached);
            fleet.Empty(machine);
            (machine.Config, machine.IsInUse) = (fleet.Founding, members.Contains(machine));
            if (machine.IsInUse && losses.TryRestore(machine, pick: 0))
                world.After(length / 16 * machine.Number, machine.StartUnlessRunning);
        }

        // They hold writes that are now given up.
        losses.ForgetBackups();
        rollbacks.ForgetSnapshots();
        while (!fleet.AllKnowTheRing)
            yield return "the restored nodes have not founded a ring";
    }

    private void GiveUp(Setback setback, string what)
    {
        fleet.Setbacks.Add(setback);
        fleet.Note(what);
        cluster.Reached.Add(what);
    }

    /// <summary>Null unless all members are whole, and agree on a ring that does not move.</summary>
    private HashRing? RingAtRest()
    {
        var ring = cluster.Rings.Merged;
        var atRest = fleet.AllKnowTheRing && RingMove.Next(ring).IsEmpty && RingMove.Former(ring).IsEmpty
            && fleet.Settled.Count() == ring.Members.Length
            && fleet.Settled.All(machine => cluster.Rings.Of(machine)!.Version == ring.Version)
            && fleet.Settled.All(cluster.Rings.IsWhole);
        return atRest ? HashRing.Of(ring) : null;
    }
}
