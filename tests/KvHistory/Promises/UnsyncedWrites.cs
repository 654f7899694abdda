namespace KvHistory.Promises;

/// <summary>
/// Excuses what power failures may take with <c>async</c> durability. An operation that may have relied on a dropped
/// entry counts as unanswered. Whatever had ended before that entry was committed must still hold, so no older write
/// may be lost, and no older deletion undone.
/// </summary>
public sealed class UnsyncedWrites(IEnumerable<DroppedEntry> dropped)
{
    private readonly ILookup<string, DroppedEntry> _dropped = dropped.ToLookup(entry => entry.Key);

    public static UnsyncedWrites None { get; } = new([]);

    /// <summary>Whether any node has lost an entry of the key.</summary>
    public bool Concern(string key) => _dropped.Contains(key);

    /// <summary>From when the key's conditions may be broken, in ticks; <see cref="long.MaxValue"/> = never.</summary>
    public long BrokenFrom(string key) =>
        _dropped[key].Where(entry => entry.BreaksConditions).Min(entry => (long?)entry.CommittedAt) ?? long.MaxValue;

    /// <summary>Gives the excused writes an unknown outcome, and leaves out the excused reads.</summary>
    public IReadOnlyList<Operation> Excuse(IEnumerable<Operation> operations) => [.. operations.SelectMany(Excused)];

    /// <summary>A watcher keeps a value that the ring has lost, since no change tells it of that.</summary>
    public IReadOnlyList<Operation> ExcuseWatched(IEnumerable<Operation> reads) =>
        [.. reads.Where(read => _dropped[read.Key].All(entry => read.End < entry.CommittedAt))];

    /// <summary>Whether the operation needs a place in the one order of its key's operations.</summary>
    public bool IsOrdered(Operation operation) => operation.Start < BrokenFrom(operation.Key);

    private Operation[] Excused(Operation operation)
    {
        if (!_dropped[operation.Key].Any(entry => entry.Excuses(operation)))
            return [operation];
        if (!operation.IsWrite)
            return [];
        // The attempt of a refused write may come back if a ballot is lost.
        return operation.MayApply || operation.End >= BrokenFrom(operation.Key)
            ? [operation with { Outcome = Outcome.Unknown, Version = null, Status = null }]
            : [operation];
    }
}

/// <summary>An entry or a promise that a node had committed, but not synced, when its power failed.</summary>
/// <param name="CommittedAt">In ticks of the operations' clock, like <paramref name="LostAt"/>.</param>
/// <param name="BreaksConditions">Whether ballots have relied on it. The key's history may then fork, and a branch
/// that only a minority holds may come back at any later time.</param>
public sealed record DroppedEntry(string Key, long CommittedAt, long LostAt, bool BreaksConditions)
{
    internal bool Excuses(Operation operation) =>
        operation.End >= CommittedAt && (BreaksConditions || operation.Start <= LostAt);
}
