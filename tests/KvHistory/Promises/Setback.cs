namespace KvHistory.Promises;

/// <summary>
/// An operator has given up writes on purpose: by accepting a loss, or by restoring all nodes. The history then has two
/// parts, and every promise holds within each. Up to the setback nothing may be missing.
/// </summary>
/// <param name="At">When, in ticks of the operations' clock.</param>
/// <param name="Concerns">Whether a key is affected. The others keep all their promises across it.</param>
public sealed record Setback(long At, Func<string, bool> Concerns)
{
    /// <summary>
    /// When the backups were taken that all nodes go back to. Null = any write may be gone, or may have survived.
    /// </summary>
    public long? BackTo { get; init; }

    /// <summary>What was known when it happened.</summary>
    public IReadOnlyList<Operation> Before(IEnumerable<Operation> operations) =>
        [.. operations.Where(operation => operation.Start <= At).SelectMany(operation => AsOf(At, operation))];

    /// <summary>
    /// What the later operations have to agree with, and those themselves. A conditional write may survive a loss
    /// without the state that it was checked against.
    /// </summary>
    public IReadOnlyList<Operation> After(IEnumerable<Operation> operations) =>
    [
        .. operations.SelectMany(operation => !Concerns(operation.Key) || operation.Start > At ? [operation]
            : BackTo is not { } backup ? Open(operation with { Condition = null })
            : operation.Start <= backup ? AsOf(backup, operation)
            : []),
    ];

    private static Operation[] AsOf(long time, Operation operation) =>
        operation.End < time ? [operation] : Open(operation);

    /// <summary>A write may or may not have taken effect; a read says nothing.</summary>
    private static Operation[] Open(Operation operation) => operation.IsWrite && operation.Outcome != Outcome.Refused
        ? [operation with { Outcome = Outcome.Unknown, Version = null, Status = null }]
        : [];
}
