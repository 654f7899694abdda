using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

public sealed class BoundTests
{
    [Theory]
    [InlineData(5, -5, 0L, null, "")]
    [InlineData(5, -6, 0L, null, "OutOfBounds")]
    [InlineData(5, 5, null, 10L, "")]
    [InlineData(5, 6, null, 10L, "OutOfBounds")]
    [InlineData(-5, 1, 0L, 10L, "")]
    [InlineData(-5, 0, 0L, 10L, "")]
    [InlineData(-5, -1, 0L, 10L, "OutOfBounds")]
    [InlineData(-5, 16, 0L, 10L, "OutOfBounds")]
    [InlineData(20, -1, 0L, 10L, "")]
    [InlineData(-1, long.MinValue, long.MinValue, null, "OutOfBounds")]
    [InlineData(1, long.MaxValue, null, 10L, "OutOfBounds")]
    [InlineData(1, long.MaxValue, 0L, null, "Overflow")]
    public void Only_the_bound_ahead_refuses_an_increment(long value, long by, long? min, long? max, string refusal) =>
        Assert.Equal(refusal, $"{Counter.Refusal(value, Add(by) with { Bounds = new(min, max) })}");

    [Fact]
    public void The_members_of_a_group_are_judged_in_turn()
    {
        var sums = new Sums(Text("5"), [Take(3), Take(3), Take(2), Take(1)]);
        var written = new Written(V(10), 2, 3);

        Assert.Equal(new Added(2, null, 2, 3), sums.ReplyTo(0, written));
        Assert.Equal(Refusal(at: 2), sums.ReplyTo(1, written));
        Assert.Equal(new Added(0, V(10), 2, 3), sums.ReplyTo(2, written));
        Assert.Equal(Refusal(at: 0), sums.ReplyTo(3, written));
    }

    [Fact]
    public void A_refused_increment_neither_creates_a_counter_nor_gives_it_its_time_to_live()
    {
        Assert.Null(new Sums(null, [Take(1)]).Put);
        var sums = new Sums(null, [Take(1) with { TimeToLive = 5 }, Add(1) with { TimeToLive = 9 }]);
        Assert.Equal(9, sums.Put!.TimeToLive);
    }

    [Theory]
    [InlineData("ab:own", "lift, sum 0 tag 10")]
    [InlineData("abc:forgotten", "lift, unknown")]
    public void An_increment_that_may_have_been_applied_is_not_refused(string events, string expected) => Assert.Equal(
        $"read, prepare 10, write, conflict, prepare 21, {expected}",
        new BallotScript { Request = Take(5) }.Play($"turn found-five ab:five a:ok bc:outbid alarm {events}"));

    [Fact]
    public void A_read_refuses_without_a_ballot_and_is_passed_on()
    {
        var script = new BallotScript { Request = Take(6) };

        Assert.Equal("read, OutOfBounds", script.Play("turn found-five"));
        Assert.Equal(Refusal(at: 5), script.Write.Observation!.RefusalOf(1, Take(7)));
    }

    [Fact]
    public void A_read_refuses_only_the_increments_that_were_queued_when_it_began()
    {
        var observation = new Observation(new ConditionFailed(V(3), 2, 3), Arrivals: 2) { Sum = 1 };

        Assert.Equal(Refusal(at: 1), observation.RefusalOf(2, Take(2)));
        Assert.Null(observation.RefusalOf(3, Take(2)));
        Assert.Null(observation.RefusalOf(2, Take(1)));
        Assert.Null((observation with { Sum = null }).RefusalOf(2, Take(2)));
    }

    private static AddEntity Take(long count) => Add(-count) with { Bounds = new(Min: 0, Max: null) };

    private static NotAdded Refusal(long at) => new(AddRefusal.OutOfBounds, 2, 3) { Value = at };
}
