namespace KvHistory.Conditions;

/// <summary>A state that a key is known to have had.</summary>
/// <param name="Tag">0 = the state before the first write.</param>
/// <param name="Witness">An operation that proves it; null for the state before the first write.</param>
/// <param name="Write">The write that made it; null = no answer says which.</param>
internal sealed record TaggedState(ulong Tag, Operation? Witness, Operation? Write)
{
    /// <summary>It was reached by this time, in ticks.</summary>
    public long ReachedBy { get; init; } = long.MaxValue;

    /// <summary>The writes that may have made it.</summary>
    public IReadOnlyList<Operation> Origins { get; init; } = Write is null ? [] : [Write];

    public bool MayBeAbsentFor(Operation observer) =>
        Origins.Count == 0 || Origins.Any(write => Sight.MayMiss(observer, write));

    public bool MayBeLiveFor(Operation observer) =>
        Origins.Count == 0 ? Witness is not null : Origins.Any(write => Sight.MayFind(observer, write));

    public bool MaySatisfy(Operation write) => write.Condition is not { } condition
        || (condition.Holds(null) ? MayBeAbsentFor(write) : condition.Holds(Tag) && MayBeLiveFor(write));

    public override string ToString() =>
        Write?.ToString() ?? (Witness is null ? "nothing" : $"the value {Tag:x16}, known from {Witness}");
}
