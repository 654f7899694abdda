namespace KvHistory.Promises;

/// <summary>
/// A value with a time to live is found until it has expired, and not any more from then on; nothing changes when that
/// is. What comes later, also without a time to live, takes its place. Clocks are wrong, so a read's own
/// <see cref="ClockReadings"/> say what may have expired for it. <see cref="TimesToLive"/> judges inexact expiries.
/// <para>
/// Judged by versions: a quorum's operation sees one that is not older than any that quorums saw or acknowledged before
/// it. A read that finds nothing has seen the version of some deletion, or of a value that may have expired.
/// </para>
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
        var writes = operations.Where(operation => operation.IsWrite && operation.Outcome != Outcome.Refused).ToArray();
        var puts = writes.Where(write => write is { Value: not null, ExpirySlack: 0 }).ToDictionary(put => put.Value!);
        foreach (var read in operations.Where(operation => operation is { Kind: OperationKind.Get, Value: not null }))
        {
            if (read.Clocks?.RuleOut(read.ExpiresAt) == true)
                yield return $"this had expired before the read began: {read}";
            // Below a quorum a read may show another attempt of a conditional write, which has its own expiry.
            if (puts.TryGetValue(read.Value!, out var put) && put.ExpiresAt != read.ExpiresAt
                && (put.Condition is null || read.IsQuorum || read.Version == put.Version))
                yield return $"this was to expire {Text(put.ExpiresAt)}: {read}";
        }

        var judged = operations.Where(operation => operation is { IsAcknowledged: true, IsQuorum: true });
        foreach (var objection in judged.GroupBy(operation => operation.From)
            .SelectMany(ofQuorum => new SeenVersions(writes, [.. ofQuorum]).Objections()))
            yield return objection;
    }

    private static string Text(long? expiresAt) => expiresAt?.ToString(CultureInfo.InvariantCulture) ?? "never";
}
