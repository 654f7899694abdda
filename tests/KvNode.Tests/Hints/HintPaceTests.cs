using KvNode.Hints;

namespace KvNode.Tests.Hints;

public class HintPaceTests
{
    private static readonly HintPaceLimits Limits = new(MinRate: 100, MaxRate: 4_000, TimeSpan.FromMilliseconds(100));
    private static readonly TimeSpan Quick = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(101);

    [Fact]
    public void The_rate_starts_at_a_quarter_of_the_maximum() => Assert.Equal(1_000, HintPace.Start(Limits).Rate);

    [Fact]
    public void A_refusal_or_a_slow_batch_halves_the_rate()
    {
        Assert.Equal(500, HintPace.Start(Limits).After(64, Quick, hasFailed: true).Rate);
        Assert.Equal(500, HintPace.Start(Limits).After(64, Slow, hasFailed: false).Rate);
    }

    [Fact]
    public void The_rate_never_falls_below_the_minimum()
    {
        var pace = HintPace.Start(Limits);
        for (var i = 0; i < 100; i++)
            pace = pace.After(64, Slow, hasFailed: true);
        Assert.Equal(Limits.MinRate, pace.Rate);
    }

    [Fact]
    public void A_good_second_gains_a_twentieth_of_the_maximum_at_any_batch_size()
    {
        foreach (var batch in new[] { 1, 10, 64 })
        {
            var pace = HintPace.Start(Limits);
            for (var passed = TimeSpan.Zero; passed < TimeSpan.FromSeconds(1); passed += pace.Until(batch))
                pace = pace.After(batch, Quick, hasFailed: false);
            Assert.InRange(pace.Rate, 1_190, 1_225);
        }
    }

    [Fact]
    public void The_rate_never_exceeds_the_maximum()
    {
        var pace = HintPace.Start(Limits);
        for (var i = 0; i < 10_000; i++)
            pace = pace.After(64, Quick, hasFailed: false);
        Assert.Equal(Limits.MaxRate, pace.Rate);
        Assert.Equal(TimeSpan.FromMilliseconds(16), pace.Until(64));
    }
}
