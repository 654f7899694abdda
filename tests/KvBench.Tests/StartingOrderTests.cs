using KvBench.Comparison;

namespace KvBench.Tests;

public sealed class StartingOrderTests
{
    [Theory]
    [InlineData(false, "abc")]
    [InlineData(true, "abc bca")]
    public void In_the_second_order_the_first_ring_starts_last(bool both, string expected)
    {
        var orders = ComparisonBenchmark.StartingOrders(['a', 'b', 'c'], both);

        Assert.Equal(expected, string.Join(' ', orders.Select(order => string.Concat(order))));
    }

    [Fact]
    public void The_cost_of_starting_first_shows_in_each_order_and_cancels_out_in_the_whole()
    {
        var result = new ComparisonResult(["ours", "baseline"]);
        result.Rows.Add(new Row("PUT", rate => $"{rate}", [[80, 100], [100, 80]]) { HasBothOrders = true });

        var text = new ComparisonTables(result).ToMarkdown().Replace(" ", "", StringComparison.Ordinal);

        Assert.Contains("|1.00±", text);
        Assert.Contains("|PUT|baseline|0.80|1.25|", text);
    }
}
