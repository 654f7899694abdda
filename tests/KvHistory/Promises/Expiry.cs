namespace KvHistory.Promises;

/// <summary>
/// No read, of any quorum, shows a value past its expiry, or with another expiry than its put's.
/// <see cref="TimesToLive"/> judges inexact expiries, and <see cref="Linearizability.LinearizabilityChecker"/> whether
/// a value may be missed.
/// </summary>
public static class Expiry
{
    /// <summary>One for each answer that breaks the promise; none when all is well.</summary>
    /// <param name="operations">
    /// Operations of any keys and quorums; those of keys where nothing expires are passed over.
    /// </param>
    public static IReadOnlyList<string> Objections(IEnumerable<Operation> operations) =>
        [.. operations.GroupBy(operation => operation.Key)
            .Where(ofKey => ofKey.Any(operation => operation.ExpiresAt is not null))
            .OrderBy(ofKey => ofKey.Key, StringComparer.Ordinal)
            .SelectMany(ofKey => OfKey([.. ofKey]))];

    private static IEnumerable<string> OfKey(Operation[] operations)
    {
        var puts = operations.Where(write => write is { MayApply: true, Value: not null, ExpirySlack: 0 })
            .ToDictionary(put => put.Value!);
        foreach (var read in operations.Where(operation => operation is { Kind: OperationKind.Get, Value: not null }))
        {
            if (read.Clocks?.RuleOut(read.ExpiresAt) == true)
                yield return $"this had expired before the read began: {read}";
            // Below a quorum a read may show another attempt of a conditional write, which has its own expiry.
            if (puts.TryGetValue(read.Value!, out var put) && put.ExpiresAt != read.ExpiresAt
                && (put.Condition is null || read.IsQuorum || read.Version == put.Version))
                yield return $"this was to expire {Text(put.ExpiresAt)}: {read}";
        }
    }

    private static string Text(long? expiresAt) => expiresAt?.ToString(CultureInfo.InvariantCulture) ?? "never";
}
