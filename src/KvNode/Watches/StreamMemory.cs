using KvMessages.Client;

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

    /// <summary>Whether a stream may take one more value, of any size. If not, stalled readers give way.</summary>
    /// <param name="own">What that stream holds.</param>
    public bool AskForRoom(long own)
    {
        if (_held - own < budget.Limit / 3)
            return true;
        budget.ReportShortage();
        return false;
    }
}
