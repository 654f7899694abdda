namespace KvHistory.Promises;

/// <summary>
/// An <c>ETag</c> changes only by a write: a quorum acknowledges and reads a value under one tag. A write below a
/// quorum is exempt, since a node that was alone restamps it.
/// </summary>
public static class StableTags
{
    /// <summary>One for each value with two tags; none when all is well.</summary>
    /// <param name="operations">Operations of any keys and quorums.</param>
    public static IReadOnlyList<string> Objections(IEnumerable<Operation> operations) =>
        [.. operations.Where(operation => operation.Value is not null)
            .GroupBy(operation => (operation.Key, operation.Value))
            .Where(ofValue => ofValue.Where(operation => operation.MayApply).ToList() is [{ IsQuorum: true }])
            .Select(ofValue => ofValue
                .Where(operation => operation is { IsAcknowledged: true, IsQuorum: true, Version: not null })
                .Where(operation => operation.From == ofValue.First(put => put.MayApply).From)
                .DistinctBy(operation => operation.Version).ToArray())
            .Where(tags => tags.Length > 1)
            .Select(tags => $"{tags[0].Key}: the tag has changed without a write: {tags[0]}; {tags[1]}")];
}
