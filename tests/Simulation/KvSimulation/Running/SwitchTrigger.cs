using Simulator;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Holds operations back until a move switches to the new owners. Their catch-up often takes only milliseconds, so
/// operations at random times would rarely meet it.
/// </summary>
/// <param name="begin">Gives an operation to its client.</param>
internal sealed class SwitchTrigger(SimulationWorld world, Cluster cluster, Action<PlannedOperation> begin)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(2);

    /// <summary>The operations begin within this time of the switch. Those of one race stay together.</summary>
    private static readonly TimeSpan Spread = TimeSpan.FromMilliseconds(25);

    /// <param name="operations">By time. Each waits for the first catch-up after its time, or never begins.</param>
    /// <param name="length">Of the load, from now on.</param>
    public void Plan(IEnumerable<PlannedOperation> operations, TimeSpan length) =>
        Poll(new Queue<PlannedOperation>(operations), world.Now, length);

    private void Poll(Queue<PlannedOperation> waiting, TimeSpan start, TimeSpan length)
    {
        var now = world.Now - start;
        if (waiting.Count == 0 || now + Spread >= length)
            return;
        if (cluster.Machines.Any(machine => machine.Node?.Replication.Ring.Former is not null))
        {
            while (waiting.TryPeek(out var operation) && operation.At <= now)
            {
                var due = waiting.Dequeue();
                world.After(new TimeSpan(due.At.Ticks % Spread.Ticks), () => begin(due));
            }
        }

        world.After(Interval, () => Poll(waiting, start, length));
    }
}
