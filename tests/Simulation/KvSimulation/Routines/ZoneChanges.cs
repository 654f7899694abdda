using KvNode.Membership;
using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>Gives the machines zones, or other ones, and sees to it that the ring ends with those.</summary>
internal sealed class ZoneChanges(Cluster cluster, Fleet fleet, ZoneOptions first)
{
    /// <summary>Whether a joiner waits, or the ring lacks zones that could be applied.</summary>
    public bool ArePending => NeedsApply() || RingZones.Waiting(cluster.Rings.Merged).Length > 0;

    public IEnumerable<string>? Begin(MemberChange change, TimeSpan length)
    {
        if (!fleet.AllKnowTheRing)
            return null;
        string[] former = [.. cluster.Machines.Select(machine => machine.Zone ?? first.ZoneOf(machine.Number))];
        var zones = cluster.Machines.Any(machine => machine.Zone is null) ? former : Vary(former, change);
        var routine = Change(zones, change.Through);
        return change.Step == MemberStep.Rezone
            ? routine
            : routine.Concat(fleet.Wait(length / 4)).Concat(Cancel(change.Whom, length))
                .Concat(Change(change.Whom % 2 == 0 ? zones : former, change.Whom));
    }

    /// <summary>Does what the nodes' warnings ask for, as after a cancelled move or a join in a new zone.</summary>
    public void LookAfter(int pick)
    {
        var waiting = RingZones.Waiting(cluster.Rings.Merged).Select(node => cluster.MachineAt(node.Address));
        foreach (var machine in waiting.Where(machine => machine.Zone is null))
        {
            fleet.Note($"n{machine.Number} waits for a zone, and restarts with one");
            cluster.Reached.Add("zone named by a waiting joiner");
            machine.Zone = first.ZoneOf(machine.Number);
            machine.Kill(TimeSpan.Zero);
        }

        if (NeedsApply())
            Apply(pick);
    }

    /// <summary>Another layout, or one machine in another zone, which may be new.</summary>
    private string[] Vary(string[] zones, MemberChange change)
    {
        var layout = new ZoneOptions(Fleet.Pick(ZoneOptions.Layouts, change.Whom)!);
        if (change.Through % 2 == 0)
            return [.. zones.Select((_, number) => layout.ZoneOf(number + change.Whom))];
        var moved = Fleet.Pick(cluster.InUse, change.Whom)!.Number;
        var other = Fleet.Pick(zones.Append("z").Except([zones[moved]]), change.Through / 2)!;
        return [.. zones.Select((zone, number) => number == moved ? other : zone)];
    }

    /// <summary>Restarts the nodes zone by zone, and applies. It ends before the move does.</summary>
    private IEnumerable<string> Change(string[] zones, int pick)
    {
        fleet.Note($"the machines get the zones {string.Join(" ", zones)}");
        foreach (var machine in cluster.Machines)
            machine.Zone = zones[machine.Number];
        foreach (var zone in cluster.Machines.GroupBy(machine => machine.Zone))
        {
            while (zone.Where(one => one.IsInUse && one.StartedWith?.Zone != one.Zone).ToList() is [_, ..] stale)
            {
                stale.ForEach(machine => machine.Stop(TimeSpan.Zero));
                yield return $"n{stale[0].Number} has not restarted";
            }
        }

        if (NeedsApply())
            cluster.Reached.Add(RingZones.AreWanted(cluster.Rings.Merged) ? "zones changed" : "zones applied later");
        while (NeedsApply())
        {
            Apply(pick++);
            yield return $"the zones are not applied: {cluster.Rings.Merged}";
        }
    }

    private IEnumerable<string> Cancel(int pick, TimeSpan pause)
    {
        fleet.Note("pbm kv cancel");
        fleet.Send(new CancelMove(), pick);
        foreach (var wait in fleet.Wait(pause))
            yield return wait;
        if (NeedsApply())
            cluster.Reached.Add("zones cancelled");
    }

    /// <summary>The command needs an answer from every member, but any of them may fail just after giving it.</summary>
    private void Apply(int pick)
    {
        fleet.Note("pbm kv zones --apply --force");
        var configured = cluster.Machines.Where(machine => machine.Zone is not null);
        fleet.Send(new ApplyZones(configured.ToDictionary(machine => machine.Address, machine => machine.Zone!)), pick);
    }

    /// <summary>A joiner in a member's zone gets no help: it has to name that itself.</summary>
    private bool NeedsApply()
    {
        var ring = cluster.Rings.Merged;
        var members = ring.Present.Where(node => node is { IsMember: true, IsDead: false }).ToList();
        var pioneers = ring.Present.Where(node => node.IsJoiner).ExceptBy(members.Select(ZoneOf), ZoneOf);
        List<RingNode> nodes = [.. members, .. pioneers];
        return ring.Identity != 0 && nodes.TrueForAll(node => ZoneOf(node) is not null)
            && nodes.Exists(node => RingZones.WantedOf(ring, node.Address) != ZoneOf(node));
    }

    private string? ZoneOf(RingNode node) => cluster.MachineAt(node.Address).Zone;
}
