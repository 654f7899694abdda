using KvMessages;

namespace KvNode.Transactions.Rules;

/// <summary>This node's free slots. The last one returned is taken first, so that few are ever opened.</summary>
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
    /// <returns>Null if the caller had better wait for a busy one. With none busy, even a hopeless slot is returned,
    /// since its failure says which nodes are missing.</returns>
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
/// <param name="Id">The tag with which this process has opened it, and which it has not used; null = none.</param>
internal sealed record OwnSlot(ushort Number, Version? Id);
