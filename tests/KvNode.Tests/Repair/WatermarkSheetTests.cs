using KvMessages.Repair;
using KvNode.Repair.Watermarks;

namespace KvNode.Tests.Repair;

public sealed class WatermarkSheetTests
{
    private static readonly RepairMark Mark = new(5, new Version(ulong.MaxValue), new Version(3));

    private readonly WatermarkSheet _sheet = WatermarkSheet.Read(null, ring: 7).Raise(255, Mark) with { CleanedAt = 4 };

    [Fact]
    public void A_sheet_is_read_as_it_was_written_but_not_in_another_ring()
    {
        var read = WatermarkSheet.Read(_sheet.ToString(), ring: 7);

        Assert.Equal((4, Mark), (read.CleanedAt, read.Marks[255]));
        Assert.Equal(default, WatermarkSheet.Read(_sheet.ToString(), ring: 8).Marks[255]);
    }

    [Theory]
    [InlineData(4, WatermarkSheet.CleanupDue)]
    [InlineData(WatermarkSheet.ReclaimDue, WatermarkSheet.ReclaimDue)]
    public void A_compaction_that_is_due_outlasts_a_restart_and_another_move(long before, long after)
    {
        var read = WatermarkSheet.Read((_sheet with { CleanedAt = before }).ToString(), ring: 7);

        Assert.Equal(after, read.WithCleanupDue().CleanedAt);
    }

    [Fact]
    public void A_late_message_lowers_no_watermark() => Assert.Equal(Mark, _sheet.Raise(255, default).Marks[255]);

    [Theory]
    [InlineData(5, true)]
    [InlineData(6, false)]
    public void A_refill_makes_up_only_for_its_own_loss(long loss, bool isWhole) =>
        Assert.Equal(isWhole, (_sheet with { Refilled = _sheet.Refilled.SetItem(0, 5) }).IsWhole(loss, partition: 0));

    [Theory]
    [InlineData("0 0 0 0\n")]
    [InlineData("more\n")]
    public void A_sheet_of_a_later_release_is_refused(string more) =>
        Assert.Throws<IOException>(() => WatermarkSheet.Read(_sheet + more, ring: 7));
}
