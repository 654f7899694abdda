using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>The events of a <see cref="BallotScript"/> whose request adds 1. Its own answer has no name.</summary>
public sealed class IncrementGroupTests
{
    [Theory]
    [InlineData("turn ab:empty ab:ok", "sum 1 tag 10")]
    [InlineData("contended turn ab:five ab:ok", "sum 6 tag 10")]
    [InlineData("+2 turn -9 ab:five ab:ok", "+2 sum 8, -9 sum -1 tag 10, sum 6")]
    [InlineData("turn ab:five +2 ab:ok", "sum 6 tag 10, +2 is next")]
    [InlineData("turn arrival +2 ab:five +3 ab:ok", "+2 sum 8 tag 10, sum 6, condition is next")]
    public void A_ballot_takes_the_increments_that_are_queued_when_it_writes(string events, string expected) =>
        Assert.Equal($"prepare 10, write, {expected}", Play(events));

    [Theory]
    [InlineData("ab:own", "lift, +2 sum 8 tag 10, sum 6, +3 is next")]
    [InlineData("ab:built-on", "lift, +2 sum 8 tag 10, sum 6, +3 is next")]
    [InlineData("abc:forgotten", "lift, +2 unknown, unknown, +3 is next")]
    [InlineData("ab:failed", "+2 unknown, unknown, +3 is next")]
    [InlineData("ab:fifty ab:ok", "write, +2 sum 53, +3 sum 56 tag 21, sum 51")]
    [InlineData("ab:five ab:ok cut-off alarm", "lift, not applied, +2 is next")]
    [InlineData("ab:overwritten", "lift, +2 NotANumber, +3 NotANumber, NotANumber")]
    public void A_group_shares_the_fate_of_its_attempt(string events, string expected) => Assert.Equal(
        $"prepare 10, write, conflict, prepare 21, {expected}",
        Play($"+2 turn ab:five +3 a:ok bc:outbid alarm {events}"));

    [Theory]
    [InlineData("unlikely turn found", "read, NotANumber")]
    [InlineData("unlikely turn not-found", "read, prepare 10")]
    [InlineData("+2 turn +3 ab:value", "prepare 10, lift, +2 NotANumber, NotANumber, +3 is next")]
    [InlineData("turn a:value b:empty ab:failed", "prepare 10, lift, not applied")]
    [InlineData("+1 turn ab:almost-full ab:failed", "prepare 10, write, +1 unknown, unknown")]
    [InlineData("+2 turn no-memory a:value", "prepare 10, unavailable, +2 is next")]
    public void A_refusal_needs_a_value_that_the_key_had_during_the_request(string events, string expected) =>
        Assert.Equal(expected, Play(events));

    [Theory]
    [InlineData("+2 turn deadline ab:five ab:ok", "not applied, write, +2 sum 7 tag 10")]
    [InlineData("turn +2 ab:five deadline ab:ok", "write, unknown, +2 sum 8 tag 10")]
    [InlineData("turn +2 deadline", "not applied, +2 is next")]
    [InlineData("+2 turn ab:five deadline deadline", "write, unknown, +2 unknown")]
    [InlineData("+2 turn last-gives-up ab:five ab:ok", "withdrawn, write, sum 6 tag 10, +2 is next")]
    [InlineData("+2 turn ab:five last-gives-up", "write, too late")]
    [InlineData("+2 turn deadline last-gives-up ab:five", "not applied, withdrawn, lift, +2 is next")]
    [InlineData(
        "+2 turn ab:five deadline ab:outbid alarm ab:fifty ab:ok",
        "write, unknown, conflict, prepare 21, write, +2 sum 52 tag 21")]
    public void Each_member_has_its_own_deadline_and_the_ballots_have_the_last(string events, string expected) =>
        Assert.Equal($"prepare 10, {expected}", Play(events));

    [Theory]
    [InlineData("deadline", "not applied")]
    [InlineData("taken deadline served", "unknown")]
    [InlineData("taken served deadline", "sum 7")]
    [InlineData("taken turn", "unknown")]
    public void A_member_is_answered_once_and_never_leads_after_it_was_taken(string events, string expected) =>
        Assert.Equal(expected, Play(events));

    [Theory]
    [InlineData(900, "turn last-second", "+2 sum 8 tag 10, sum 6")]
    [InlineData(1100, "turn last-second", "+2 sum 7 tag 10, not applied")]
    [InlineData(1100, "last-second turn", "+2 sum 8 tag 10, sum 6")]
    public void An_increment_is_left_out_if_the_write_would_outlast_it(int lastWrite, string events, string expected)
    {
        var script = new BallotScript { Request = Add(1), WriteTime = TimeSpan.FromMilliseconds(lastWrite) };

        Assert.Equal($"prepare 10, write, {expected}", script.Play($"+2 {events} ab:five slow ab:ok"));

        Assert.Equal(TimeSpan.FromMilliseconds(300), script.WriteTime);
    }

    private static string Play(string events) => new BallotScript { Request = Add(1) }.Play(events);
}
