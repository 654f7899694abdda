namespace KvHistory.Tests.Promises;

public sealed class ZoneSpreadTests
{
    [Theory]
    [InlineData(true, 0, 3, 5)]
    [InlineData(true, 0, 5)]
    [InlineData(true, 0, 1, 3, 5)]
    [InlineData(true, 0, 1, 2, 3, 4, 5)]
    [InlineData(false, 0, 1)]
    [InlineData(false, 0, 1, 3)]
    [InlineData(false, 0, 1, 2, 3, 5)]
    public void No_zone_with_a_free_node_is_two_copies_behind_another(bool isFine, params int[] holders) =>
        Assert.Equal(isFine, Check("v", holders).Count == 0);

    [Fact]
    public void An_objection_names_the_holders_and_the_zones() => Assert.Equal(
        ["k: the copies on n3 n4 n5 are not spread over the zones n0 n1 n2 | n3 n4 | n5"], Check("v", 3, 4, 5));

    [Fact]
    public void Tombstones_may_be_collected_in_any_order() => Assert.Empty(Check(null, 0, 1));

    private static IReadOnlyList<string> Check(string? value, params int[] holders) => ZoneSpread.Objections(
        holders.Select(node => Snapshots.Of(node, 100, ("k", 1, value))), [[0, 1, 2], [3, 4], [5]]);
}
