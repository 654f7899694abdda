using KvNode.Health;

namespace KvNode.Tests.Health;

/// <summary>The letters are those of <see cref="Timeline.OutcomesOf"/>.</summary>
public sealed class BackgroundHistoryTests
{
    [Theory]
    [InlineData("45x 60_", false)]
    [InlineData("61x", true)]
    [InlineData("600f", false)]
    [InlineData("1x 60_ 1x", false)]
    [InlineData("1x 60_ 1x 60_ 1x", true)]
    [InlineData("2. 1x 60_ 2. 1x 60_ 2. 1x", true)]
    [InlineData("5x 1. 60_ 5x 1. 60_ 5x", false)]
    public void Only_failures_that_last_are_reported(string script, bool isReported) =>
        Assert.Equal(isReported, After(script).Symptom is not null);

    [Theory]
    [InlineData("61x 1. 14_", false)]
    [InlineData("61x 1. 15_", true)]
    [InlineData("61x 299_", false)]
    [InlineData("61x 300_", true)]
    public void A_success_ends_them_and_so_does_a_long_silence(string script, bool isOver) =>
        Assert.Equal(isOver, After(script).IsEmpty);

    private static BackgroundHistory After(string script)
    {
        var history = new BackgroundHistory("repairs");
        foreach (var (now, letter) in Timeline.Of(script))
            history.Add(now, Timeline.OutcomesOf(letter));
        return history;
    }
}
