namespace KvHttp.Batches;

/// <summary>
/// A validated operation. Its condition is in its options, except that of a batch's read, which is evaluated on the
/// reply.
/// </summary>
/// <param name="IfMatch">Unless it holds, a read gets 412.</param>
/// <param name="IfNoneMatch">If it holds, a read gets 304.</param>
internal sealed record BatchOperation(
    EntityOptions Options, ReadOnlyMemory<byte> Value, Condition? IfMatch = null, Condition? IfNoneMatch = null)
{
    /// <summary>In a transaction: a get whose result has no value.</summary>
    public bool IsCheck { get; init; }

    /// <inheritdoc cref="TransactionOperation.IfValue"/>
    public ReadOnlyMemory<byte>? IfValue { get; init; }

    /// <summary>Operations share a coordinator, so each costs less than a single request.</summary>
    public Work Work
    {
        get
        {
            var needsBallot = Options is { Operation: Operation.Add or Operation.Expire } or { Condition: not null };
            var single = Options.IsWrite ? Work.OfWrite(Value.Length, needsBallot) : Work.OfRead(0);
            return single with { Cost = single.Cost - Work.Unit / 2 };
        }
    }

    /// <summary>It needs no ballot, and no memory beyond the batch's body.</summary>
    public bool IsSmallPlainWrite => Options is { Operation: Operation.Put or Operation.Delete, Condition: null }
        && Value.Length <= MemoryBudget.SmallValue;
}
