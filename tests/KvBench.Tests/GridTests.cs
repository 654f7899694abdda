using KvBench.Grid;

namespace KvBench.Tests;

public sealed class GridTests
{
    private static readonly string[][] Conditions =
    [
        ["put", "get"], ["100B", "2KB", "100KB"], ["steady", "burst"], ["0ms", "300ms", "1300ms"], ["idle", "narrow"],
        ["prompt", "slowing"],
    ];

    [Fact]
    public void The_cells_cover_each_pair_of_conditions()
    {
        var cells = Cell.All.Select(cell => cell.Name.Split(' ')).ToList();

        Assert.Distinct(Cell.All);
        Assert.Empty(
            from first in Conditions.Index()
            from one in first.Item
            from other in Conditions.Skip(first.Index + 1).SelectMany(values => values)
            where !cells.Any(cell => cell.Contains(one) && cell.Contains(other))
            select $"{one} with {other}");
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(3, false)]
    [InlineData(4, true)]
    public void A_client_may_lose_no_more_calls_than_the_best_release(int lost, bool losesMore)
    {
        var verdict = VerdictOf(Took(10, lost), Took(5, lost: 90), Took(20, lost: 3));

        Assert.Equal(losesMore, verdict.LosesMore);
        Assert.Null(verdict.Ratio);
        Assert.False(verdict.IsSlow);
    }

    [Theory]
    [InlineData(12, 3.0, false)]
    [InlineData(14, 3.5, true)]
    public void The_time_is_compared_with_the_fastest_release_that_loses_none(int seconds, double ratio, bool isSlow)
    {
        var verdict = VerdictOf(Took(seconds), Took(1, lost: 1), Took(8), Took(4));

        Assert.Equal((ratio, isSlow), (verdict.Ratio, verdict.IsSlow));
    }

    [Fact]
    public void Repeated_turns_give_the_median_time_and_hide_no_loss() =>
        Assert.Equal(Took(2, lost: 1), Outcome.Of([Took(9), Took(1, lost: 1), Took(2)]));

    [Fact]
    public void The_report_names_the_cells_that_are_worse_off()
    {
        Verdict[] verdicts = [new(Cell.All[0], Took(1, lost: 2), [Took(1)]), new(Cell.All[1], Took(4), [Took(1)])];

        var report = GridReport.Of("dotnet", ["b0f8ac7"], verdicts);

        Assert.Contains("1.00 s, 2 lost", report);
        Assert.Contains($"than the best release: **{Cell.All[0].Name}**.", report);
        Assert.Contains($"that loses none: **{Cell.All[1].Name}**.", report);
    }

    private static Outcome Took(int seconds, int lost = 0) => new(lost, TimeSpan.FromSeconds(seconds));

    private static Verdict VerdictOf(Outcome own, params Outcome[] releases) => new(Cell.All[0], own, releases);
}
