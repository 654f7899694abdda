using System.Xml.Linq;
using KvBench.Clients;
using KvBench.Loads;
using KvBench.Overload;

namespace KvBench.Tests;

public sealed class OverloadRunTests
{
    private static readonly Answer Refused = new("refused", IsRefusal: true);
    private static readonly Answer Late = new("late");

    private static readonly OverloadRun Tenfold = new(
        "ours", "PUT", Capacity: 21, Factor: 10,
        TwoSeconds((80, Answer.Success), (300, Refused), (20, Late), (20, Answer.NotSent)),
        TwoSeconds((9, Answer.Success), (1, Refused)), Lag: TimeSpan.Zero);

    [Fact]
    public void Unsent_requests_are_neither_load_nor_unknown_and_refusals_are_not_unknown() =>
        Assert.Equal("|PUT|ours|10|200|40|5.0 %|90.0 %|7|", RowOf(Tenfold));

    [Theory]
    [InlineData(22, 0, "sent 200 of 220 a second")]
    [InlineData(20, 600, "lagged by up to 600 ms")]
    public void A_turn_in_which_the_generator_fell_behind_is_named_but_has_no_row_or_point(
        int capacity, int lagMs, string reason)
    {
        var sound = Tenfold with { Capacity = 200, Factor = 1 };
        var behind = Tenfold with { Capacity = capacity, Lag = TimeSpan.FromMilliseconds(lagMs) };

        var lines = OverloadTable.ToMarkdown([sound, behind]).Split('\n');

        Assert.Single(lines, line => line.StartsWith("| PUT", StringComparison.Ordinal));
        Assert.Contains(reason, Assert.Single(lines, line => line.Contains("10 times capacity: left out")));
        Assert.Equal(HeightsOfDots(sound), HeightsOfDots(sound, behind));
    }

    [Fact]
    public void A_run_without_a_sound_turn_still_has_a_report()
    {
        var behind = Tenfold with { Capacity = 1000 };

        Assert.Contains("left out", OverloadTable.ToMarkdown([behind]));
        Assert.Empty(HeightsOfDots(behind));
    }

    [Fact]
    public void A_neighbour_without_a_success_has_no_latency()
    {
        var starved = Tenfold with { Neighbour = TwoSeconds((10, Late)) };

        Assert.EndsWith("|0.0 %|-|", RowOf(starved));
        Assert.Equal(HeightsOfDots(Tenfold).Count - 1, HeightsOfDots(starved).Count);
    }

    [Fact]
    public void Half_of_the_successes_are_drawn_halfway_to_none()
    {
        var y = HeightsOfDots(Run(1, successes: 80), Run(3, successes: 40), Run(10, successes: 0));

        Assert.True(y[0] < y[1], "the line falls");
        Assert.Equal(y[1] - y[0], y[2] - y[1]);

        static OverloadRun Run(int factor, int successes) =>
            Tenfold with { Factor = factor, Flood = TwoSeconds((successes, Answer.Success), (420, Late)) };
    }

    private static string RowOf(OverloadRun run) =>
        string.Join('|', OverloadTable.ToMarkdown([run]).Split('\n')[2].Split('|', StringSplitOptions.TrimEntries));

    private static List<int> HeightsOfDots(params OverloadRun[] runs) =>
        [.. XElement.Parse(new OverloadChart(runs).Draw()).Elements().Attributes("cy").Select(y => (int)y)];

    private static Timeline TwoSeconds(params (int Count, Answer Answer)[] answers)
    {
        var exchanges = answers.SelectMany(
            one => Enumerable.Repeat(new Exchange(TimeSpan.Zero, TimeSpan.FromMilliseconds(7), one.Answer), one.Count));
        return new Timeline([.. exchanges], TimeSpan.FromSeconds(2));
    }
}
