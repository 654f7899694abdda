using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Faults;

/// <summary>Makes disks as bad as the faults say that go on.</summary>
internal sealed class DiskFaults(SimulationWorld world, Cluster cluster)
{
    /// <summary>The journal's <c>call-timeout</c>, less a second for a commit that began before the stall.</summary>
    private static readonly TimeSpan FatalStall = TimeSpan.FromSeconds(19);

    private readonly Dictionary<SimulatedDisk, TimeSpan> _stalledSince = [];

    public void Set(IReadOnlyList<Plans.Fault> active)
    {
        foreach (var machine in cluster.Machines)
            Set(machine, [.. active.OfType<DiskTrouble>().Where(trouble => trouble.Node == machine.Number)]);
    }

    private static TimeSpan DelayOf(DiskTrouble trouble) => trouble.What switch
    {
        DiskTroubleKind.Slow => TimeSpan.FromMilliseconds(900),
        DiskTroubleKind.Crawls => TimeSpan.FromSeconds(3),
        _ => TimeSpan.Zero,
    };

    private void Set(Machine machine, IReadOnlyList<DiskTrouble> troubles)
    {
        var disk = machine.Hardware.Disk;
        disk.SyncDelay = cluster.Latencies.Slows(machine.Number) ? cluster.Latencies.Sync : TimeSpan.Zero;
        disk.SyncDelay += troubles.Select(DelayOf).DefaultIfEmpty().Max();
        disk.IsFull = troubles.Any(trouble => trouble.What == DiskTroubleKind.Full);
        disk.IsNearlyFull = troubles.Any(trouble => trouble.What == DiskTroubleKind.NearlyFull);
        disk.Journal.IsInDoubt = troubles.Any(trouble => trouble.What == DiskTroubleKind.InDoubt);
        disk.FailsReads = disk.FailsWrites = disk.FailsSyncs =
            troubles.Any(trouble => trouble.What == DiskTroubleKind.Fails);
        BadRows.Of(disk).Set(troubles.FirstOrDefault(trouble => trouble.FailsSomeReads)?.What);
        var stalls = troubles.Any(trouble => trouble.What == DiskTroubleKind.Stalls);
        if (stalls && !disk.IsStalled)
            Stall(disk);
        else if (!stalls && disk.IsStalled)
            disk.Release();
        machine.Disk.Note(isTooSlow: troubles.Any(trouble => DelayOf(trouble) > TimeSpan.Zero));
    }

    /// <summary>Stalls that overlap can fail the journal with a timeout, whose text names no injected fault.</summary>
    private void Stall(SimulatedDisk disk)
    {
        disk.Stall();
        var since = _stalledSince[disk] = world.Now;
        world.After(FatalStall, () =>
        {
            if (disk.IsStalled && _stalledSince[disk] == since)
                cluster.Errors.Add(2302);
        });
    }
}
