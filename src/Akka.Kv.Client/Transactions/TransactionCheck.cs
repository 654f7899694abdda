namespace Akka.Kv.Client.Transactions;

/// <summary>Refuses operations that no node would take as a transaction.</summary>
internal static class TransactionCheck
{
    public const int MaxOperations = 128;

    /// <exception cref="ArgumentException">They are no transaction.</exception>
    public static List<KvOperation> Checked(IEnumerable<KvOperation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        List<KvOperation> all = [.. operations.Take(MaxOperations + 1)];
        if (all.Count is 0 or > MaxOperations)
        {
            throw new ArgumentException(
                $"A transaction needs 1 to {MaxOperations} operations, but has {(all.Count == 0 ? "none" : "more")}.");
        }

        var indexes = new Dictionary<string, int>(StringComparer.Ordinal);
        for (var index = 0; index < all.Count; index++)
        {
            if (FaultOf(all[index]) is { } fault)
                throw new ArgumentException($"In this transaction, operations[{index}] {fault}");
            if (!indexes.TryAdd(all[index].Key, index))
            {
                throw new ArgumentException(
                    $"In this transaction, operations[{index}] has the key of operations[{indexes[all[index].Key]}]. "
                    + "Join them: a get, put or delete may have a condition, and an increment returns its sum.");
            }
        }

        return all;
    }

    private static string? FaultOf(KvOperation? operation) => operation switch
    {
        null => "is null.",
        { IsExpire: true } => "is an expiry change. Read the key, and put it on the condition that it is unchanged.",
        { Condition.IsTimely: true } => "has the condition Timely, which only a single write can have.",
        _ => null,
    };
}
