using KvHistory.Promises;
using KvNode.Repair;
using KvNode.Repair.Moves;
using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>Destroys more disks than a ring survives. The operator accepts the loss.</summary>
internal sealed class Disasters(SimulationWorld world, Cluster cluster, Fleet fleet, MemberOptions options)
{
    /// <summary>Empties a majority of some partition's owners, or all. Another member remembers the ring.</summary>
    public IEnumerable<string>? BeginLoss(MemberChange change, TimeSpan length)
    {
        if (fleet.RingAtRest() is not { } ring)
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
                || LossRules.Unaccepted(taken.Roots) is not { } loss)
                continue;
            if (!isAccepted)
                fleet.GiveUp(new Setback(world.Ticks, isLost), "loss accepted");
            isAccepted = true;
            fleet.Send(loss.Acceptance, pick);
        }

        if (!isAccepted)
            fleet.Objections.Add("a majority of copies was lost, and the refills have ended without an operator");
    }
}
