using KvNode.Lifecycle;

namespace KvNode.Tests.Lifecycle;

public sealed class FailureStreakTests
{
    [Theory]
    [InlineData(false, 1, 100)]
    [InlineData(false, 4, 800)]
    [InlineData(false, 5_000, 30_000)]
    [InlineData(true, 1, 10)]
    [InlineData(true, 5_000, 100)]
    public void The_pause_doubles_up_to_a_limit(bool isWaitedFor, int failures, int milliseconds) =>
        Assert.Equal(milliseconds, Streak(isWaitedFor, failures, secondsApart: 1).Pause.TotalMilliseconds);

    [Theory]
    [InlineData(false, 4, 1, 0, false)]
    [InlineData(false, 5, 299, 299, true)]
    [InlineData(false, 5, 1, 300, false)]
    [InlineData(false, 50, 300, 0, false)]
    [InlineData(true, 5, 29, 29, true)]
    [InlineData(true, 5, 1, 30, false)]
    public void Five_failures_count_until_the_part_has_been_quiet(
        bool isWaitedFor, int failures, int secondsApart, int secondsSince, bool keepsFailing)
    {
        var streak = Streak(isWaitedFor, failures, secondsApart);

        Assert.Equal(keepsFailing, streak.KeepsFailing(streak.LastAt + TimeSpan.FromSeconds(secondsSince)));
        Assert.Equal(failures, streak.Total);
    }

    private static FailureStreak Streak(bool isWaitedFor, int failures, int secondsApart) =>
        Enumerable.Range(1, failures).Aggregate(
            new FailureStreak { Response = isWaitedFor ? OnFailure.RestartsSoon : OnFailure.Restarts },
            (streak, number) => streak.After(TimeSpan.FromSeconds(number * secondsApart)));
}
