using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>All clients of a run that watch.</summary>
internal sealed class Watchers(SimulationWorld world)
{
    /// <summary>In a ring that has healed.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly List<IWatcher> _watchers = [];

    /// <summary>Begins each at its time from now on.</summary>
    /// <param name="create">Makes the client of a first watch.</param>
    public void Plan(IEnumerable<PlannedWatch> watches, Func<PlannedWatch, IWatcher> create)
    {
        foreach (var own in watches.GroupBy(watch => watch.Client))
        {
            var watcher = create(own.First());
            _watchers.Add(watcher);
            foreach (var watch in own)
                world.After(watch.At, () => watcher.Begin(watch));
        }
    }

    /// <inheritdoc cref="IWatcher.CatchUp"/>
    public void CatchUp() => _watchers.ForEach(watcher => watcher.CatchUp());

    /// <exception cref="SimulationException">A watcher does not catch up.</exception>
    public void Await()
    {
        if (!world.RunUntil(() => _watchers.TrueForAll(watcher => watcher.HasLeft), Patience))
        {
            throw new SimulationException(
                $"{_watchers.Find(watcher => !watcher.HasLeft)} has not caught up within {Patience}, at {world.Now}");
        }
    }
}
