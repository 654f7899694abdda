using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>Knows when the writes of each key were at work.</summary>
internal sealed class Contention(Latencies latencies)
{
    private readonly Dictionary<string, List<(Operation Write, long Until)>> _writes = [];

    public void Add(Operation operation, TimeSpan timeout)
    {
        _writes.TryAdd(operation.Key, []);
        if (!operation.IsWrite)
            return;
        // A write that has failed may leave promises, which the replicas close by ballots of their own.
        var until = operation.IsDecided ? operation.End : operation.Start + (timeout + latencies.Recovery).Ticks;
        _writes[operation.Key].Add((operation, until));
    }

    /// <summary>Whether another write was at work meanwhile, apart from waiters.</summary>
    public bool Affects(Operation operation) => !Beside(operation).All(IsWaiter);

    public bool HasWaiters(Operation operation) => Beside(operation).Any(IsWaiter);

    /// <summary>Whether it is a waiter, and its node had no other kind of write for the key meanwhile.</summary>
    public bool IsAmongWaitersOnly(Operation operation) =>
        IsWaiter(operation) && Beside(operation).Where(other => other.Node == operation.Node).All(IsWaiter);

    private IEnumerable<Operation> Beside(Operation operation) => _writes[operation.Key]
        .Where(other => other.Write.Start < operation.End && other.Until > operation.Start)
        .Select(other => other.Write).Where(write => !ReferenceEquals(write, operation));

    /// <summary>It needs the key to be absent, which has had a value for some time and never loses it.</summary>
    private bool IsWaiter(Operation write) => write.Condition == Precondition.Absent
        && _writes[write.Key].TrueForAll(other => other.Write is { Kind: OperationKind.Put, ExpiresAt: null })
        && _writes[write.Key].Exists(
            other => other.Write.IsAcknowledged && other.Until + latencies.Round.Ticks < write.Start);
}
