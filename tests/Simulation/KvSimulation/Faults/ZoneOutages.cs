using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>Turns the outage of a zone into a fault of each machine that is configured for it at that moment.</summary>
internal sealed class ZoneOutages(SimulationWorld world, Cluster cluster)
{
    /// <summary>The owners' catch-up often takes only milliseconds.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(2);

    private bool _isOver;

    public void Begin(ZoneOutage outage, Action<Fault> inject)
    {
        if (_isOver)
            return;
        if (outage.Awaits is { } awaited && awaited != Stage())
            world.After(Interval, () => Begin(outage, inject));
        else if (Fleet.Pick(cluster.InUse.Select(one => one.Zone).OfType<string>().Distinct(), outage.Pick) is { } zone)
            Strike(zone, outage, inject);
    }

    /// <summary>Gives up those that still wait.</summary>
    public void End() => _isOver = true;

    private void Strike(string zone, ZoneOutage outage, Action<Fault> inject)
    {
        cluster.Reached.Add(outage.ToString());
        if (Stage() is { } stage)
            cluster.Reached.Add(stage == ZoneStage.Copying ? "zone outage during an apply" : "zone outage at a switch");
        var isInside = cluster.Machines.ToLookup(machine => machine.Zone == zone, machine => machine.Number);
        foreach (var node in isInside[true])
            inject(outage.Of(node, [.. isInside[false]]));
    }

    /// <summary>The latest that a node has reached; null = no zones change.</summary>
    private ZoneStage? Stage() => cluster.Machines.Max(machine => machine.Node?.Replication.Ring switch
    {
        { Former: { } former } ring when ZonesDiffer(ring, former) => ZoneStage.Switched,
        { Next: { } next } ring when ZonesDiffer(ring, next) => ZoneStage.Copying,
        _ => (ZoneStage?)null,
    });

    private static bool ZonesDiffer(HashRing one, HashRing other) =>
        one.Members.Any(member => one.ZoneOf(member) != other.ZoneOf(member) && other.Members.Contains(member));
}
