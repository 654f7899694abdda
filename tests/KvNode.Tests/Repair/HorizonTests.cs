using KvNode.Repair.Rounds;

namespace KvNode.Tests.Repair;

public sealed class HorizonTests
{
    [Theory]
    [InlineData(50_999, 60_000, 40_000)]
    [InlineData(51_000, 60_000, 41_000)]
    [InlineData(9_000_000, 60_000, 60_001)]
    [InlineData(5_000, 60_000, 0)]
    public void The_floor_follows_the_grace_in_steps_and_ends_at_the_newest_entry(long now, long newest, long floor) =>
        Assert.Equal(Version.Of(floor, 0, 0), Horizon.Floor(now, TimeSpan.FromSeconds(10), Version.Of(newest, 3, 1)));

    [Fact]
    public void Without_a_grace_there_is_no_floor() =>
        Assert.Equal(Version.None, Horizon.Floor(50_000, null, Version.Of(60_000, 0, 0)));
}
