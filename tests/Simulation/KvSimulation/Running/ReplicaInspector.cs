using Akka.Actor;
using KvHistory.Promises;
using KvMessages.Replica;
using KvNode.Replica;

namespace KvSimulation.Running;

/// <summary>Looks at what the replicas of a healthy cluster hold, past the coordinators.</summary>
internal sealed class ReplicaInspector(SimulationWorld world, Cluster cluster)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>One of each node.</summary>
    public IReadOnlyList<ReplicaSnapshot> Read(IReadOnlyList<string> keys) =>
        [.. cluster.InRing.Select(machine => Read(machine, keys))];

    /// <summary>Closing a promise lifts its entry, which would change the replicas while they are compared.</summary>
    public void AwaitPromises(IReadOnlyList<string> keys) => Read(keys);

    private ReplicaSnapshot Read(Machine machine, IReadOnlyList<string> keys)
    {
        var held = new SortedDictionary<string, ReplicaEntry>(StringComparer.Ordinal);
        foreach (var key in keys)
        {
            if (Read(machine, Key.Of(key)) is { } entry)
                held[key] = HeldEntry.Of(entry);
        }

        return new ReplicaSnapshot(machine.Number, world.Ticks, held);
    }

    private Entry? Read(Machine machine, Key key)
    {
        var replica = machine.Node!.System.ActorSelection($"/user/{Replicas.Name}");
        var request = new ReadReplica(key) { AwaitsPromise = true };
        var asked = machine.Hardware.Process.Begin(
            () => replica.Ask<ReplicaReply>(request, Timeout.InfiniteTimeSpan));
        if (!world.RunUntil(() => asked.IsCompleted, Patience))
            throw new SimulationException($"n{machine.Number} has a promise of {key} that stays open, or hangs");
        return asked.Result is Held held
            ? held.Entry
            : throw new SimulationException($"n{machine.Number} cannot say what it holds of {key}: {asked.Result}");
    }
}
