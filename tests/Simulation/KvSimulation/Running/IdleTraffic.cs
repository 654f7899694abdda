using KvMessages.Repair;
using KvMessages.Replica;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Once the clients have stopped, a healed ring falls idle: no node asks a replica anything, and the other messages are
/// no more than probes and gossip account for. Where members change, repairs go on comparing trees.
/// </summary>
internal sealed class IdleTraffic(SimulationWorld world, Cluster cluster, RunOptions options)
{
    /// <summary>In a second, from one node to another: three probes, a digest of the ring, and the answers.</summary>
    private const int IdleRate = 8;

    private readonly TimeSpan _window = TimeSpan.FromSeconds(1.5) + (2 * options.Latencies.Round);

    /// <summary>
    /// For the promises that faults have left open. A sweep that meets an abandoned intent also polls its slot for half
    /// of a transaction's timeout, which is five deadlines, before it aborts the transaction.
    /// </summary>
    private readonly TimeSpan _patience = (4 * options.Latencies.Recovery)
        + (options.HasTransactions ? 2.5 * options.Latencies.DeadlineWithIntents : TimeSpan.Zero);

    private readonly Queue<TimeSpan> _others = [];
    private readonly List<string> _objections = [];
    private (TimeSpan At, object? Request) _last;

    public IReadOnlyList<string> Objections => _objections;

    /// <summary>A message of one node to another, in a parcel or not.</summary>
    public void Sent(object message)
    {
        if (message is ReplicaReply || (message is TreeRequest && options.Members is not null))
            return;
        if (message is ReplicaRequest)
            _last = (world.Now, message);
        else
            _others.Enqueue(world.Now);
        while (_others.TryPeek(out var at) && at < world.Now - _window)
            _others.Dequeue();
    }

    public void Await()
    {
        var nodes = cluster.InUse.Count();
        var most = (int)(nodes * (nodes - 1) * IdleRate * _window.TotalSeconds);
        for (var end = world.Now + _patience; _last.At > world.Now - _window || Others() > most;)
        {
            if (world.Now > end)
            {
                _objections.Add($"the ring is not idle after {_patience} without clients: at {_last.At} "
                    + $"a node sent {_last.Request}; other messages within {_window}: {Others()}, of at most {most}");
                return;
            }

            world.RunFor(_window / 10);
        }

        cluster.Reached.Add(options.Latencies.IsSlow ? "progress: idle on slow hardware" : "progress: idle");
    }

    private int Others() => _others.Count(at => at >= world.Now - _window);
}
