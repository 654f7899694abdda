using KvNode.Ranges;

namespace KvNode.Tests.Ranges;

/// <summary>Times are milliseconds.</summary>
public sealed class SlowSourcesTests
{
    private const int Member = 2;

    private readonly SlowSources _slow = new();

    [Theory]
    [InlineData(2000, 100, 200)]
    [InlineData(1010, 100, 110)]
    [InlineData(2000, 0, 0)]
    [InlineData(12_000, 100, 100)]
    public void Delays_add_up_unless_they_overlap_or_lie_far_apart_or_a_page_is_in_time(int at, int overdue, int total)
    {
        _slow.Answered(Member, At(100), At(1000));
        _slow.Answered(Member, At(overdue), At(at));

        Assert.Equal(At(total), _slow.DelayOf(Member, At(at)));
        Assert.False(_slow.IsSick(Member, At(at)));
    }

    [Theory]
    [InlineData(2000, 4000)]
    [InlineData(11_000, 21_000)]
    public void A_member_is_skipped_for_as_long_as_its_fault_has_lasted_and_at_most_ten_seconds(int again, int until)
    {
        _slow.GivenUp(Member, At(1000), At(1000));
        _slow.GivenUp(Member, At(0), At(again));

        Assert.Equal((true, false), (_slow.IsSick(Member, At(until - 1)), _slow.IsSick(Member, At(until))));
        Assert.False(_slow.IsUnresponsive(Member));
    }

    [Fact]
    public void A_member_that_has_timed_out_is_unresponsive_until_any_answer()
    {
        _slow.TimedOut(Member, At(5000), At(5000));
        Assert.True(_slow.IsUnresponsive(Member));

        _slow.Answered(Member, At(300), At(6000));

        Assert.Equal((true, false), (_slow.IsSick(Member, At(6000)), _slow.IsUnresponsive(Member)));
    }

    private static TimeSpan At(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
