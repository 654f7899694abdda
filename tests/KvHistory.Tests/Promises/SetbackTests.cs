using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

/// <summary>The key was "a", then "b". Backups are taken between the two, and the setback is at 50.</summary>
public sealed class SetbackTests
{
    private static readonly Operation[] Writes = [Put("a", 0, 1), Put("b", 20, 21)];

    private static readonly Setback Loss = new(50, key => key == "k");

    [Theory]
    [InlineData(null, 40, false)]
    [InlineData("a", 40, false)]
    [InlineData("b", 40, true)]
    [InlineData(null, 60, true)]
    [InlineData("a", 60, true)]
    [InlineData("b", 60, true)]
    [InlineData("c", 60, false)]
    public void Writes_may_be_missing_only_once_their_loss_is_accepted(string? read, long at, bool isFine) =>
        Assert.Equal(isFine, IsFine(Loss, Get(read, at, at + 1)));

    [Theory]
    [InlineData(null, false)]
    [InlineData("a", true)]
    [InlineData("b", false)]
    public void A_restore_brings_back_exactly_what_the_backups_hold(string? read, bool isFine) =>
        Assert.Equal(isFine, IsFine(Loss with { BackTo = 10 }, Get(read, 60, 61)));

    [Fact]
    public void Other_keys_lose_nothing() => Assert.False(IsFine(new Setback(50, _ => false), Get(null, 60, 61)));

    [Fact]
    public void Later_writes_are_kept() => Assert.False(IsFine(Loss, Put("c", 60, 61), Get(null, 70, 71)));

    private static bool IsFine(Setback setback, params Operation[] later) =>
        LinearizabilityChecker.Check(setback.Before([.. Writes, .. later])) is []
        && LinearizabilityChecker.Check(setback.After([.. Writes, .. later])) is [];
}
