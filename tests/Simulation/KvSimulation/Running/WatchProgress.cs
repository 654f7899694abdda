using Simulator;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// A stream whose client reads promptly is neither reset nor ended while its node and a majority are healthy. Only calm
/// runs are judged: the others have logs so small that they overflow.
/// </summary>
internal sealed class WatchProgress(SimulationWorld world, Cluster cluster, RunOptions options)
{
    private static readonly TimeSpan Prompt = TimeSpan.FromMilliseconds(300);

    private readonly List<string> _objections = [];

    public IReadOnlyList<string> Objections => _objections;

    /// <param name="openedAt">When the stream began.</param>
    public void Synced(PlannedWatch watch, Machine machine, TimeSpan openedAt)
    {
        if (!IsDue(watch, machine, out var faulty))
            return;
        var hasSeenRestart = cluster.Machines.Any(one => one.ServesSince > openedAt && !faulty.Contains(one.Number));
        cluster.Reached.Add(faulty.Count == 0 ? "progress: synced"
            : hasSeenRestart ? "progress: synced beside a fault after a restart"
            : "progress: synced beside a fault");
    }

    /// <summary>A stream that had been synced was reset or ended.</summary>
    public void Interrupted(PlannedWatch watch, Machine machine, string how)
    {
        if (IsDue(watch, machine, out var faulty))
        {
            _objections.Add($"a prompt watcher was interrupted (faulty nodes: [{string.Join(", ", faulty)}]): "
                + $"{world.Now.TotalMilliseconds:F3} ms c{watch.Client} n{machine.Number} {how}");
        }
    }

    private bool IsDue(PlannedWatch watch, Machine machine, out IReadOnlyList<int> faulty)
    {
        faulty = cluster.Health.FaultySince(world.Now - options.Latencies.Deadline(rounds: 1, hasFault: false));
        return options.IsCalm && watch.Pause <= Prompt && cluster.Health.ServesAllKeys(machine.Number, faulty);
    }
}
