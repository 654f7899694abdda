namespace KvNode.Watches;

/// <summary>Keeps a node's watches to about a third of its budget, so that they cannot crowd out requests.</summary>
internal sealed class StreamMemory(MemoryBudget budget)
{
    public const int MinAllowance = MemoryBudget.SmallValue;

    private long _held;

    /// <summary>
    /// The bytes that one stream may spend on each of its sets of keys. It shrinks as the streams hold more, so a lone
    /// busy one gets much, and many share a quarter of the budget.
    /// </summary>
    public long Allowance => Math.Max(MinAllowance, (budget.Limit / 4 - _held) / 2);

    public void Add(long bytes) => _held += bytes;

    /// <summary>
    /// Whether a stream may take one more value. When the share is full, stalled readers give way, but a crowd of them
    /// does so only a few at a time. So a further twelfth is kept for modest values and for proven readers.
    /// </summary>
    /// <param name="own">What that stream holds.</param>
    /// <param name="more">The value's charge.</param>
    /// <param name="proven">The largest charge of a value that the stream's client has read.</param>
    public bool AskForRoom(long own, long more, long proven)
    {
        var others = _held - own;
        if (!budget.IsUsedUp(others >= budget.Limit / 3))
            return true;
        budget.ReportShortage();
        return more <= proven + budget.Limit / 256 && others < budget.Limit / 12 * 5;
    }
}
