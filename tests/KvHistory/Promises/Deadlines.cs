namespace KvHistory.Promises;

/// <summary>A put never replaces a write that began after its <see cref="Operation.NotAfter"/>.</summary>
public static class Deadlines
{
    /// <summary>One for each put that a quorum has read in place of such a write; none when all is well.</summary>
    /// <param name="operations">Operations of any keys and quorums.</param>
    public static IReadOnlyList<string> Objections(IEnumerable<Operation> operations) =>
    [
        .. operations.GroupBy(operation => operation.Key).SelectMany(ofKey =>
            from put in ofKey
            where put is { Kind: OperationKind.Put, NotAfter: not null }
            let returned = ofKey.Where(one => one is { IsAcknowledged: true, IsQuorum: true } && one != put)
            from later in returned
            where later.IsWrite && later.Kind != OperationKind.Expire && later.Clocks?.Earliest > put.NotAfter
            from read in returned.Where(one => !one.IsWrite && one.Value == put.Value && later.Precedes(one)).Take(1)
            select $"{put.Key}: a put has replaced a write that began after its deadline:"
                + $"\n  {put}\n  {later}\n  {read}"),
    ];
}
