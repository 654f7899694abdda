namespace KvNode.Peers.Links;

/// <summary>Charges the large values that one peer has sent, until the replica has answered or dropped them.</summary>
internal sealed class LinkMemory(MemoryBudget budget)
{
    public static readonly ReplicaFailed Refused = new(MemoryLease.Refusal) { Kind = FailureKind.OutOfMemory };

    private readonly Dictionary<(uint Run, uint Number), (MemoryLease Lease, TimeSpan Until)> _held = [];

    /// <summary>The size of a message's value; 0 if it is small. Repairs and ranges bound their own batches.</summary>
    public static int ChargeOf(object message, MemoryBudget budget)
    {
        var entry = message switch
        {
            WriteReplica write => write.Entry,
            ReplaceReplica replace => replace.Entry,
            Held held => held.Entry,
            Promised promised => promised.Entry,
            _ => null,
        };
        return entry is { Value.Length: var size } && size > budget.MaxUncharged ? size : 0;
    }

    public bool TryHold(uint run, uint number, ReplicaRequest request)
    {
        var bytes = ChargeOf(request, budget);
        if (bytes == 0)
            return true;
        Release(run, number);
        var lease = budget.Lease();
        if (!lease.TryGrowTo(bytes))
            return false;
        _held[(run, number)] = (lease, request.Deadline);
        return true;
    }

    public void Release(uint run, uint number)
    {
        if (_held.Count > 0 && _held.Remove((run, number), out var held))
            held.Lease.Dispose();
    }

    /// <summary>Replicas drop expired requests without an answer.</summary>
    /// <returns>Whether any value is still held.</returns>
    public bool ReleaseExpired(TimeSpan now)
    {
        foreach (var ((run, number), held) in _held)
        {
            if (held.Until <= now)
                Release(run, number);
        }

        return _held.Count > 0;
    }
}
