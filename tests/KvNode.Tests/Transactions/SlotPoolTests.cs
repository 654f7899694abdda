using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

public sealed class SlotPoolTests
{
    private readonly SlotPool _pool = new(ordinal: 2);

    [Theory]
    [InlineData(0)]
    [InlineData(Version.MaxField)]
    public void A_node_has_64_slots_of_its_own_and_hands_out_each_once(int ordinal)
    {
        var pool = new SlotPool(ordinal);

        var taken = Enumerable.Range(0, HiddenKeys.SlotsPerNode).Select(_ => (int)pool.Take(IsUp)!.Number).ToList();

        Assert.Equal(Enumerable.Range(ordinal * 64, 64), taken);
        Assert.Null(pool.Take(IsUp));
        Assert.Equal(64, pool.Busy);
    }

    [Fact]
    public void A_slot_that_comes_back_open_is_used_next_and_one_that_has_failed_last()
    {
        var (opened, failed) = (_pool.Take(IsUp)! with { Id = new Version(7) }, _pool.Take(IsUp)!);
        Assert.False(_pool.IsFree(opened.Number));

        _pool.Return(opened);
        _pool.Return(failed);

        Assert.True(_pool.IsFree(opened.Number));
        Assert.Equal(opened, _pool.Take(IsUp));
        Assert.Equal(new OwnSlot(130, Id: null), _pool.Take(IsUp));
    }

    [Fact]
    public void A_slot_without_a_majority_is_handed_out_only_if_no_busy_one_can_come_back()
    {
        var usable = _pool.Take(number => number == 140)!;
        Assert.Equal(new OwnSlot(140, Id: null), usable);
        Assert.Null(_pool.Take(number => number == 140));

        _pool.Return(usable);

        Assert.NotNull(_pool.Take(_ => false));
    }

    private static bool IsUp(ushort number) => true;
}
