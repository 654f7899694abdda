namespace KvHistory.Promises;

/// <summary>
/// A time to live counts from the ring's time, so a client knows the expiry of its value only within
/// <see cref="Operation.ExpirySlack"/>. Reads and replicas show which one the store has chosen.
/// </summary>
/// <param name="operations">Operations of any keys and quorums.</param>
/// <param name="snapshots">Snapshots of any nodes and times.</param>
public sealed class TimesToLive(IReadOnlyCollection<Operation> operations, IEnumerable<ReplicaSnapshot> snapshots)
{
    private readonly ILookup<(string Key, string? Value), ReplicaEntry> _seen = operations
        .Where(read => read is { Kind: OperationKind.Get, Value: not null })
        .Select(read => KeyValuePair.Create(read.Key, new ReplicaEntry(read.Version ?? 0, read.Value, read.ExpiresAt)))
        .Concat(snapshots.SelectMany(snapshot => snapshot.Entries))
        .Distinct()
        .ToLookup(held => (held.Key, held.Value.Value), held => held.Value);

    /// <summary>Their values come again under other tags, with expiries that are not those of their puts.</summary>
    private readonly HashSet<string> _changedKeys =
        [.. operations.Where(one => one is { Kind: OperationKind.Expire, MayApply: true }).Select(one => one.Key)];

    /// <summary>One for each expiry that is too early or too late; none when all is well.</summary>
    public IReadOnlyList<string> Objections() =>
    [
        .. operations.Where(put => put.ExpirySlack > 0).SelectMany(put => _seen[(put.Key, put.Value)]
            .Where(entry => entry.Tag == put.Version || !_changedKeys.Contains(put.Key))
            .Where(entry => !(entry.ExpiresAt >= put.ExpiresAt && entry.ExpiresAt - put.ExpiresAt <= put.ExpirySlack))
            .Select(entry => $"{put.Key}: {entry} has a wrong time to live: {put}")),
    ];

    /// <summary>A put with the expiry that its value was seen with; any other operation as it is.</summary>
    public Operation Resolve(Operation put)
    {
        var seen = _seen[(put.Key, put.Value)].Where(entry => entry.ExpiresAt is not null).ToList();
        if (put.ExpirySlack == 0 || seen.Count == 0)
            return put;
        var own = seen.Find(entry => entry.Tag == put.Version);
        // Each attempt of a conditional write has its own expiry, and a replica may hold one that did not apply.
        if (put.Condition is not null)
            return own is null ? put : put with { ExpiresAt = own.ExpiresAt, ExpirySlack = 0 };
        // A node that was alone corrects the expiry together with the version.
        var isFinal = seen.TrueForAll(entry => entry.ExpiresAt == seen[0].ExpiresAt);
        own ??= seen.MinBy(entry => entry.ExpiresAt)!;
        return put with { ExpiresAt = own.ExpiresAt, ExpirySlack = isFinal ? 0 : put.ExpirySlack };
    }
}
