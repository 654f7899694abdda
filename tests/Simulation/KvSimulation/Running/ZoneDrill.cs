using KvHistory;
using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Cuts the power of one zone of a healed ring for the last requests. The checks of progress judge nothing while
/// members change, so only this shows that a ring survives a zone's loss after its moves.
/// </summary>
internal sealed class ZoneDrill(SimulationWorld world, Cluster cluster, History history)
{
    private static readonly TimeSpan UntilTheEnd = TimeSpan.FromDays(1);

    private IGrouping<string, Machine>? _zone;
    private long _since = long.MaxValue;

    /// <summary>One for each request that has failed since the drill began.</summary>
    public IEnumerable<string> Objections => history.Entries
        .Where(entry => entry switch
        {
            Operation operation => operation.Start >= _since && !operation.IsDecided,
            RangeRead range => range.Start >= _since && range.Outcome != RangeOutcome.Complete,
            _ => false,
        })
        .Select(failed => $"no progress without zone {_zone!.Key}: {failed}");

    /// <returns>False if the ring does not promise to survive it.</returns>
    public bool TryBegin(int copies)
    {
        if (cluster.Zones.MayFail(copies) is not { Count: > 0 } zones)
            return false;
        _zone = Fleet.Pick(zones, world.Random("zone drill").Next(MemberChange.Picks))!;
        history.Add(new Event(world.Ticks, $"drill: zone {_zone.Key} loses power"));
        cluster.Reached.Add("zone drill");
        foreach (var machine in _zone)
            machine.LosePower(UntilTheEnd);
        world.RunFor(cluster.Latencies.Recovery);
        _since = world.Ticks;
        return true;
    }

    public void End()
    {
        foreach (var machine in _zone!)
            machine.StartUnlessRunning();
    }
}
