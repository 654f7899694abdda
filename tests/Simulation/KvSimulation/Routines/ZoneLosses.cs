using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>Destroys all disks of one zone. The ring must refill them by itself, and lose no quorum write.</summary>
internal sealed class ZoneLosses(Cluster cluster, Fleet fleet, DataLosses losses)
{
    /// <summary>The configured zones must have been applied.</summary>
    public IEnumerable<string>? Begin(MemberChange change, TimeSpan downFor) =>
        fleet.RingAtRest() is { Copies: { } copies }
        && Fleet.Pick(cluster.Zones.MayFail(copies), change.Whom) is { } zone && !zone.Except(losses.Candidates()).Any()
            ? Lose(zone, asFounders: change.Through % 2 == 0 && AreMinorityOfFounders(zone), downFor)
            : null;

    private IEnumerable<string> Lose(IGrouping<string, Machine> zone, bool asFounders, TimeSpan downFor)
    {
        fleet.Note($"zone {zone.Key} loses its disks");
        foreach (var machine in zone)
            fleet.Empty(machine);
        foreach (var machine in zone)
            machine.Config = asFounders ? fleet.Founding : fleet.Joining(machine);
        foreach (var wait in fleet.Wait(downFor))
            yield return wait;
        foreach (var machine in zone)
            machine.StartUnlessRunning();
        while (!fleet.AllKnowTheRing || !zone.All(cluster.Rings.IsWhole))
            yield return $"zone {zone.Key} is not refilled";
        cluster.Reached.Add("zone refilled");
    }

    /// <summary>A majority of the first members would take itself for a new ring.</summary>
    private bool AreMinorityOfFounders(IGrouping<string, Machine> zone) =>
        zone.All(machine => machine.Config.Ring.Count > 2 * zone.Count());
}
