using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Holds requests back until a move switches to the new owners. Their catch-up often takes only milliseconds, so
/// requests at random times would rarely meet it.
/// </summary>
/// <param name="begin">Gives a request to its client.</param>
internal sealed class SwitchTrigger(SimulationWorld world, Cluster cluster, Action<PlannedRequest> begin)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(2);

    /// <summary>The requests begin within this time of the switch. Those of one race stay together.</summary>
    private static readonly TimeSpan Spread = TimeSpan.FromMilliseconds(25);

    /// <param name="requests">By time. Each waits for the first catch-up after its time, or never begins.</param>
    /// <param name="length">Of the load, from now on.</param>
    public void Plan(IEnumerable<PlannedRequest> requests, TimeSpan length) =>
        Poll(new Queue<PlannedRequest>(requests), world.Now, length);

    private void Poll(Queue<PlannedRequest> waiting, TimeSpan start, TimeSpan length)
    {
        var now = world.Now - start;
        if (waiting.Count == 0 || now + Spread >= length)
            return;
        if (cluster.Machines.Any(machine => machine.Node?.Replication.Ring.Former is not null))
        {
            while (waiting.TryPeek(out var request) && request.At <= now)
            {
                var due = waiting.Dequeue();
                world.After(new TimeSpan(due.At.Ticks % Spread.Ticks), () => begin(due));
            }
        }

        world.After(Interval, () => Poll(waiting, start, length));
    }
}
