using KvNode.Ballots;

namespace KvNode.Transactions.Rules;

/// <summary>Judges one operation by its key's value.</summary>
internal static class OperationRules
{
    /// <param name="index">The operation's place in its transaction.</param>
    /// <param name="live">The key's value; null = it has none.</param>
    /// <returns>Null if the operation's condition holds, or its sum is allowed.</returns>
    public static ClientReply? Refusal(TransactionOperation operation, int index, Entry? live, Quorum quorum)
    {
        if (operation.Verb != TransactionVerb.Add)
            return operation.Holds(live) ? null : new TransactionRefused(index, live?.Tag, quorum.Ack, quorum.From);
        var value = Counter.Read(live);
        var add = new AddEntity(operation.Key, quorum, default, operation.By) { Bounds = operation.Bounds };
        return Counter.Refusal(value, add) is { } reason
            ? new TransactionNotAdded(index, new NotAdded(reason, quorum.Ack, quorum.From) { Value = value ?? 0 })
            : null;
    }

    /// <summary>
    /// Whether to read a key before it is locked, as in <see cref="Precheck"/>: a read can refuse the operation without
    /// a ballot. This node's copy only decides about that read, since the locked entry is judged in any case.
    /// </summary>
    public static bool IsWorthReading(TransactionOperation operation, IProcedureHost host)
    {
        if (!operation.HasCondition && operation.Bounds is null)
            return false;
        var copy = host.FindCopy(operation.Key);
        if (!copy.IsInStep || copy.Entry?.Intent is not null)
            return operation.HasCondition;
        var live = copy.Entry?.IsLiveAt(host.Clock.ExpiryTime) == true ? copy.Entry : null;
        return Refusal(operation, index: 0, live, host.Quorum) is not null;
    }
}
