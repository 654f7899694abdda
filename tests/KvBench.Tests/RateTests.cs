using System.Xml.Linq;
using KvBench.Charts;
using KvBench.Clients;
using KvBench.Loads;
using KvBench.Rates;

namespace KvBench.Tests;

public sealed class RateTests
{
    [Theory]
    [InlineData(1_000, 2, 0, true)]
    [InlineData(1_000, 40, 0, true)]
    [InlineData(1_000, 60, 0, false)]
    [InlineData(1_000, 2, 1, false)]
    [InlineData(900, 2, 0, false)]
    public void A_rate_is_held_without_a_backlog_a_failure_or_unsent_requests(int sent, int ms, int failed, bool held)
    {
        var run = new RateRun("ours", "PUT", 1_000, [Second(sent, ms, failed), Second(sent, ms)]);

        Assert.Equal(held, run.IsHeld);
    }

    [Fact]
    public void The_table_has_percentiles_of_all_turns_and_none_for_a_rate_that_was_not_held()
    {
        var text = RateTable.ToMarkdown(
        [
            new("ours", "PUT", 100, [Second(100, 2), Second(100, 20), Second(100, 2)]),
            new("theirs", "PUT", 100, [Second(100, 1, failed: 7)]),
            Run(200, ms: 502),
        ]);

        var rows = text.Split('\n').Select(line => string.Join('|', line.Split('|', StringSplitOptions.TrimEntries)));
        Assert.Equal(
            ["|PUT|100|2.0|20.0|not held|7 failed|", "|PUT|200|not held||not tried||"], rows.Skip(2).Take(2));
        Assert.Contains("theirs answered 93/s, and 7 of 100 requests failed\n  - 7: refused\n", text);
        Assert.Contains("ours answered 100/s, and 0 of 200 requests failed", text);
    }

    [Fact]
    public void Equal_factors_are_equal_steps_on_both_axes()
    {
        var dots = Drawn("circle", Run(100, ms: 2), Run(200, ms: 6), Run(400, ms: 18));

        var x = dots.ConvertAll(dot => (int)dot.Attribute("cx")!);
        var y = dots.ConvertAll(dot => (int)dot.Attribute("cy")!);
        Assert.True(x[0] < x[1] && y[0] > y[1], "the line rises to the right");
        Assert.InRange(x[0] + x[2] - 2 * x[1], -1, 1);
        Assert.InRange(y[0] + y[2] - 2 * y[1], -1, 1);
    }

    [Fact]
    public void No_line_passes_a_rate_that_was_not_held()
    {
        var p99 = Drawn("path", Run(100, ms: 2), Run(200, ms: 2), Run(400, ms: 500), Run(800, ms: 2)).Single(path =>
            path.Attribute("stroke")!.Value == Svg.ColourOf(0) && path.Attribute("stroke-dasharray")!.Value != "none");

        Assert.Equal("MLM", string.Concat(p99.Attribute("d")!.Value.Where(char.IsLetter)));
    }

    [Fact]
    public void A_chart_without_a_held_rate_has_no_points() => Assert.Empty(Drawn("circle", Run(100, ms: 500)));

    private static List<XElement> Drawn(string name, params RateRun[] runs) =>
        [.. XElement.Parse(new RateChart(runs).Draw()).Elements().Where(element => element.Name.LocalName == name)];

    private static RateRun Run(int rate, int ms) => new("ours", "PUT", rate, [Second(rate, ms)]);

    /// <summary>A turn of one second, whose requests all take equally long.</summary>
    private static Timeline Second(int sent, int ms, int failed = 0)
    {
        var length = TimeSpan.FromSeconds(1);
        var exchanges = Enumerable.Range(0, sent).Select(index => new Exchange(
            length * index / sent, TimeSpan.FromMilliseconds(ms), new Answer(index < failed ? "refused" : null)));
        return new Timeline([.. exchanges], length);
    }
}
