namespace KvNode.Transactions.Rules;

/// <summary>
/// This node's free slots. The open slot that was returned last is taken first, so that few ever have to be opened.
/// </summary>
internal sealed class SlotPool(int ordinal)
{
    private readonly List<OwnSlot> _free =
    [
        .. Enumerable.Range(ordinal * HiddenKeys.SlotsPerNode, HiddenKeys.SlotsPerNode).Reverse()
            .Select(number => new OwnSlot((ushort)number, Id: null)),
    ];

    public int Busy => HiddenKeys.SlotsPerNode - _free.Count;

    public bool IsFree(ushort number) => _free.Exists(slot => slot.Number == number);

    /// <param name="hasMajority">Whether a majority of a slot's replicas is up.</param>
    /// <returns>Null if the caller should wait for a busy slot, because no free one has a majority. If no slot is busy,
    /// it returns one without a majority, whose failure tells the client which nodes are missing.</returns>
    public OwnSlot? Take(Func<ushort, bool> hasMajority)
    {
        var index = _free.FindLastIndex(slot => hasMajority(slot.Number));
        if (index < 0 && Busy > 0)
            return null;
        index = Math.Max(index, 0);
        var taken = _free[index];
        _free.RemoveAt(index);
        return taken;
    }

    public void Return(OwnSlot slot) => _free.Insert(slot.Id is null ? 0 : _free.Count, slot);
}

/// <summary>A slot of this node.</summary>
/// <param name="Id">The id for the slot's next transaction: the tag with which this process has opened it. Null = the
/// slot must be reopened first.</param>
internal sealed record OwnSlot(ushort Number, Version? Id);
