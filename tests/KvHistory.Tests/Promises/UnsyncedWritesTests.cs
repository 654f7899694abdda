using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

/// <summary>The key was "a", "b" and then "c". A node committed "c" at 40, and lost it at 50.</summary>
public sealed class UnsyncedWritesTests
{
    private static readonly Operation[] Writes = [Put("a", 0, 1), Put("b", 20, 21), Put("c", 39, 41)];

    private static readonly DroppedEntry Dropped = new("k", CommittedAt: 40, LostAt: 50, BreaksConditions: false);

    [Theory]
    [InlineData(null, false)]
    [InlineData("a", false)]
    [InlineData("b", true)]
    [InlineData("c", true)]
    public void Only_the_unsynced_write_may_be_missing(string? read, bool isFine) =>
        Assert.Equal(isFine, IsFine(Dropped, Get("c", 45, 46), Get(read, 60, 61)));

    [Fact]
    public void Other_keys_lose_nothing() => Assert.False(IsFine(Dropped with { Key = "other" }, Get("b", 60, 61)));

    [Fact]
    public void Later_writes_are_kept() => Assert.False(IsFine(Dropped, Put("d", 60, 61), Get("b", 70, 71)));

    [Fact]
    public void A_lost_copy_of_an_old_write_is_no_excuse() =>
        Assert.False(IsFine(Dropped with { CommittedAt = 45 }, Get("b", 60, 61)));

    [Fact]
    public void Broken_conditions_excuse_later_writes_but_no_earlier_one()
    {
        var excused = new UnsyncedWrites([Dropped with { BreaksConditions = true }])
            .Excuse([.. Writes, Put("d", 60, 61)]);

        Assert.Equal([true, true, false, false], excused.Select(write => write.IsAcknowledged));
    }

    private static bool IsFine(DroppedEntry dropped, params Operation[] later) =>
        LinearizabilityChecker.Check(new UnsyncedWrites([dropped]).Excuse([.. Writes, .. later])) is [];
}
