using KvNode.Health;
using KvNode.Peers.Health;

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
        new Symptom(TimeSpan.FromSeconds(5), "830 of 930 recent writes failed, most often with: no answer"),
        After("5. 100x 5t"));

    [Theory]
    [InlineData("a:1: the entry of 'secret' is damaged", "a:1: the entry of '...' is damaged")]
    [InlineData("'it's secret' was written", "'...' was written")]
    [InlineData("the node's ring is not this node's", "the node's ring is not this node's")]
    public void The_commonest_failure_names_no_key(string failure, string shown)
    {
        var window = new OutcomeWindow();

        window.Add(TimeSpan.Zero, new OutcomeCounts(0, 1, 1, failure), blamesRing: false);

        Assert.Equal(shown, window.CommonestFailure);
    }

    private static Symptom? After(string script, bool blamesRing = false)
    {
        var history = new FailureHistory("writes");
        foreach (var (now, letter) in Timeline.Of(script))
            history.Add(now, Timeline.OutcomesOf(letter), blamesRing);
        return history.Symptom;
    }
}
