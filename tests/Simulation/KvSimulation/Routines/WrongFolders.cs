using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>Starts a member on a folder that is not its own, or on none and without its peers.</summary>
internal sealed class WrongFolders(Cluster cluster, Fleet fleet, DataLosses losses, EarlierRing earlier)
{
    private IEnumerable<Machine> Candidates => fleet.AllKnowTheRing ? losses.Candidates().Intersect(fleet.Settled) : [];

    public IEnumerable<string>? BeginEarlier(MemberChange change, TimeSpan length) =>
        Fleet.Pick(Candidates.Where(machine => earlier.FoldersOf(machine).Any()), change.Whom) is { } victim
        && Fleet.Pick(earlier.FoldersOf(victim), change.Through) is { } folder
            ? Mount(victim, folder, "a folder of an earlier ring", length)
            : null;

    public IEnumerable<string>? BeginOther(MemberChange change, TimeSpan length) =>
        Fleet.Pick(Candidates, change.Whom) is { } victim
        && Fleet.Pick(Candidates.Where(other => other != victim && other.IsUp), change.Through) is { } donor
            ? Mount(victim, donor.Hardware.Disk.Image(), $"a copy of the folder of n{donor.Number}", length)
            : null;

    public IEnumerable<string>? BeginAlone(MemberChange change, TimeSpan length) =>
        Fleet.Pick(Candidates, change.Whom) is { } victim ? StartAlone(victim, length / 8) : null;

    /// <summary>The operator notices the mistake after a while, and gives the node its own folder back.</summary>
    private IEnumerable<string> Mount(Machine machine, DiskImage folder, string what, TimeSpan length)
    {
        // Unmounting writes out what the node has not synced.
        SimulatedStore.FileOf(machine.Hardware.Disk).Sync();
        var own = machine.Hardware.Disk.Image();
        fleet.Note($"n{machine.Number} starts on {what}");
        cluster.Rings.SetAside(machine);
        cluster.Strays.Add(machine);
        machine.Mount(folder);
        foreach (var wait in fleet.Wait(length))
        {
            Check(machine, what);
            yield return wait;
        }

        if (machine.StartFailure is not null || cluster.Strays.IsCalled(machine))
            cluster.Reached.Add("wrong folder refused");
        fleet.Note($"n{machine.Number} gets its own folder back");
        cluster.Rings.PutBack(machine);
        cluster.Strays.Remove(machine);
        machine.Mount(own);
    }

    private IEnumerable<string> StartAlone(Machine machine, TimeSpan downFor)
    {
        fleet.Note($"n{machine.Number} is emptied, and its command line names no peer");
        fleet.Empty(machine);
        machine.Config = fleet.Alone;
        cluster.Strays.Add(machine);
        foreach (var wait in fleet.Wait(downFor))
            yield return wait;
        machine.StartUnlessRunning();
        while (cluster.Rings.Of(machine) is null)
        {
            Check(machine, "a ring of its own");
            yield return $"n{machine.Number} has not rejoined";
        }

        cluster.Reached.Add("lone node rejoined");
        cluster.Strays.Remove(machine);
    }

    private void Check(Machine machine, string what)
    {
        if (cluster.Strays.IsCalled(machine) && machine.Node?.Status.IsReady == true)
            fleet.Objections.Add($"n{machine.Number} is ready with {what}, although a member has called it");
    }
}
