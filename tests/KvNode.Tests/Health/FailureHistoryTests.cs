using KvNode.Health;

namespace KvNode.Tests.Health;

public sealed class FailureHistoryTests
{
    [Theory]
    [InlineData("60.", false)]
    [InlineData("60f", false)]
    [InlineData("60k", false)]
    [InlineData("30. 9x", false)]
    [InlineData("30! 10x", true)]
    [InlineData("10t", true)]
    [InlineData("6x 2! 6x 2!", true)]
    [InlineData("1x 9_ 1x", false)]
    [InlineData("1x 9_ 1x 9_ 1x", true)]
    [InlineData("5. 1x 4_ 1x 4_ 1x", true)]
    [InlineData("20x 14!", true)]
    [InlineData("20x 15!", false)]
    [InlineData("20x 15! 1x", true)]
    [InlineData("20x 30_", true)]
    [InlineData("20x 31_", false)]
    public void Requests_must_keep_failing_for_a_fault_and_keep_succeeding_to_end_it(string script, bool isFault) =>
        Assert.Equal(isFault, After(script) is not null);

    [Fact]
    public void One_key_suffices_when_other_evidence_blames_the_ring() =>
        Assert.NotNull(After("10k", blamesRing: true));

    [Fact]
    public void The_fault_has_its_first_failure_and_its_commonest() => Assert.Equal(
        new Symptom(TimeSpan.FromSeconds(5), "830 of 930 recent writes failed", "no answer"),
        After("5. 100x 5t"));

    [Theory]
    [InlineData("60t", false)]
    [InlineData("9x", false)]
    [InlineData("10x", true)]
    [InlineData("1x 9_ 1x 9_ 1x", true)]
    [InlineData("5. 1x 4_ 1x 4_ 1x", false)]
    public void A_history_can_ask_that_most_requests_fail(string script, bool isFault) =>
        Assert.Equal(isFault, After(script, needsMost: true) is not null);

    private static Symptom? After(string script, bool blamesRing = false, bool needsMost = false)
    {
        var history = new FailureHistory("writes", needsMost);
        foreach (var (now, letter) in Timeline.Of(script))
            history.Add(now, Timeline.OutcomesOf(letter), blamesRing);
        return history.Symptom;
    }
}
