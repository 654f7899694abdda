namespace KvHistory.Conditions;

/// <summary>
/// Judges the keys that have conditional writes. Their quorum operations must be those of one register whose tags rise,
/// in which a write applies only if its condition holds, and a 412 names a state in which it does not.
/// </summary>
/// <remarks>
/// Tags give the order of the writes, so nothing is searched. <see cref="TagChain"/> checks each write against the one
/// before it, and <see cref="ChainOrder"/> checks that no operation goes back. Each operation judges expiry by its own
/// <see cref="ClockReadings"/>: one may find a value that an earlier one took for expired.
/// <para>
/// An objection is always a fault. One kind of fault is left to <see cref="Linearizability.LinearizabilityChecker"/>:
/// here a deletion with an unknown outcome may explain more than one read that finds nothing.
/// </para>
/// </remarks>
public static class ConditionChecker
{
    /// <summary>One for each operation that breaks the promise; none when all is well.</summary>
    /// <param name="operations">Operations of any keys and quorums, in any order.</param>
    public static IReadOnlyList<string> Objections(IEnumerable<Operation> operations) =>
        [.. operations.GroupBy(operation => operation.Key)
            .OrderBy(ofKey => ofKey.Key, StringComparer.Ordinal)
            .SelectMany(ofKey => OfKey([.. ofKey]).Select(objection => $"{ofKey.Key}: {objection}"))];

    private static IEnumerable<string> OfKey(Operation[] operations)
    {
        if (Array.Find(operations, operation => operation.Condition is not null) is not { From: var from })
            return [];
        var settled = operations.Where(operation => IsSettled(operation, from)).ToList();
        var open = operations.Where(write => write.MayApply && !IsSettled(write, from)).ToList();
        var chain = new TagChain(settled, open);
        return [.. WrongRefusals(settled), .. chain.Objections(), .. new ChainOrder(chain, settled).Objections()];
    }

    /// <summary>It took effect before its end, and its answer says where among the tags.</summary>
    private static bool IsSettled(Operation operation, int from) => operation.IsQuorum && operation.From == from
        && (operation.IsConditionFailed
            || (operation.IsAcknowledged && (operation.Version is not null || FoundNothing(operation))));

    private static bool FoundNothing(Operation operation) => operation is { IsWrite: false, Value: null };

    private static IEnumerable<string> WrongRefusals(IEnumerable<Operation> settled) => settled
        .Where(operation => operation.IsConditionFailed && operation.Condition!.Holds(operation.Version))
        .Select(operation => $"the condition holds for the state that the refusal names: {operation}");
}
