using KvBench.Loads;
using KvBench.Rings;

namespace KvBench.Tests;

public sealed class WarmUpTests
{
    [Theory]
    [InlineData(true, 100, 100, 100, 100, 100, 100)]
    [InlineData(true, 20, 90, 110, 100, 112, 92, 105)]
    [InlineData(false, 100, 100, 100, 100, 100)]
    [InlineData(false, 100, 103, 106, 109, 112, 115)]
    [InlineData(false, 115, 112, 109, 106, 103, 100)]
    [InlineData(false, 100, 0, 100, 100, 0, 100)]
    public void A_rate_is_level_if_three_passes_match_the_three_before_them(bool isLevel, params int[] rates)
    {
        var warmUp = new WarmUp(Passes: [.. rates.Select(rate => new WarmUp.Pass(TimeSpan.FromSeconds(5), rate))]);

        Assert.Equal(isLevel, warmUp.IsLevel);
    }

    [Fact]
    public async Task It_ends_once_the_rate_is_level_and_says_when_that_rate_was_reached()
    {
        var warmUp = await Run(pass => Math.Min(1_000, 200 * pass));

        Assert.StartsWith(
            "ours reached its final rate after 20 s of load, and was level after 50 s.",
            WarmUpReport.Line("ours", warmUp));
    }

    [Fact]
    public async Task A_rate_that_keeps_rising_is_reported_at_the_limit()
    {
        var warmUp = await Run(pass => 200 * pass);

        Assert.StartsWith("ours was **not level** after 60 s", WarmUpReport.Line("ours", warmUp));
    }

    [Fact]
    public async Task A_fast_load_that_is_level_does_not_hide_a_slow_one_that_is_not() =>
        Assert.False((await Run(_ => 100_000, pass => 10 * pass)).IsLevel);

    /// <param name="loads">Each gives its rate in a pass, the first of which has the number 1.</param>
    private static Task<WarmUp> Run(params Func<int, int>[] loads)
    {
        var pass = 1;
        return WarmUp.UntilLevel(
            loads,
            (load, length) => Task.FromResult(new Turn((long)(load(pass) * length.TotalSeconds), length, default)),
            TimeSpan.FromSeconds(60), tidy: () => Task.FromResult(pass++));
    }
}
