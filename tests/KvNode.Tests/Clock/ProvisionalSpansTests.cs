using KvMessages;
using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>Of a node with the ordinal 3, whose last known version had 1,000 ms.</summary>
public sealed class ProvisionalSpansTests
{
    private const int Node = 3;

    private static readonly ProvisionalSpans None = ProvisionalSpans.Parse(Node, null);

    [Fact]
    public void A_version_gets_the_time_at_which_it_was_made_and_keeps_its_order()
    {
        var spans = None.Begin(1_001, shift: 0).Settle(last: 1_500, shift: 60_000, began: 61_000, tolerance: 0);

        Assert.Equal(Version.Of(61_001, 0, Node), spans.TimeOf(Version.Of(1_001, 1, Node)));
        Assert.Equal(Version.Of(61_001, 2, Node), spans.TimeOf(Version.Of(1_001, 3, Node)));
        Assert.Equal(Version.Of(61_500, 0, Node), spans.TimeOf(Version.Of(1_500, 1, Node)));
        Assert.Equal(61_501, spans.End);
    }

    [Fact]
    public void An_entry_keeps_its_intent_and_a_tombstone_with_one_gets_no_later_expiry()
    {
        var span = new ProvisionalSpan(1_001, 1_501, Shift: 60_000, ProvisionalStage.Settled) { Lag = 7 };
        var (key, version) = (Key.Of("k"), Version.Of(1_200, 1, Node));
        var intent = new Intent(Slot: 1, new Version(6), new Version(5));

        var value = span.Timed(Entry.Put(key, version, new byte[1], expiresAt: 100).WithIntent(intent));
        var absent = span.Timed(Entry.Tombstone(key, version).WithIntent(intent));

        Assert.Equal(Entry.Put(key, span.Timed(version), new byte[1], expiresAt: 107), value);
        Assert.Equal(Entry.Tombstone(key, span.Timed(version)), absent.WithoutIntent());
        Assert.Equal(intent, value.Intent);
        Assert.Equal(intent, absent.Intent);
    }

    [Theory]
    [InlineData(1_000, 1, Node)]
    [InlineData(1_501, 1, Node)]
    [InlineData(1_200, 2, Node)]
    [InlineData(1_200, 1, 4)]
    public void Other_versions_are_left_as_they_are(long milliseconds, int counter, int node)
    {
        var spans = None.Begin(1_001, shift: 0).Settle(last: 1_500, shift: 60_000, began: 61_000, tolerance: 0);

        Assert.Null(spans.TimeOf(Version.Of(milliseconds, counter, node)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(5L)]
    public void A_lifted_entry_gets_its_time_and_keeps_its_tag(long? expiresAt)
    {
        var spans = None.Begin(1_001, shift: 0).Settle(last: 1_500, shift: 60_000, began: 61_000, tolerance: 0);
        var first = Entry.Put(Key.Of("k"), Version.Of(7, 0, 0), new byte[1], expiresAt);

        var timed = spans.Timed(first.Lift(Version.Of(1_001, 1, Node)));

        Assert.Equal((first.Restamp(Version.Of(61_001, 0, Node)), first.Version), (timed, timed.Tag));
    }

    [Fact]
    public void Before_the_time_is_known_no_version_has_one()
    {
        var spans = None.Begin(1_001, shift: 60_000);

        Assert.Null(spans.TimeOf(Version.Of(1_001, 1, Node)));
        Assert.False(spans.IsPending);
    }

    [Fact]
    public void Versions_that_are_not_behind_the_time_stay()
    {
        var spans = None.Begin(1_001, shift: 0).Settle(last: 1_500, shift: -20, began: 900, tolerance: 0);

        Assert.Null(spans.TimeOf(Version.Of(1_001, 1, Node)));
        Assert.False(spans.IsPending);
        Assert.Equal(0, spans.End);
    }

    [Theory]
    [InlineData(60_000, 61_001L, "the wall clock was right")]
    [InlineData(100_000, 99_999L, "it was ahead by less than it may be: the run was over when the next one began")]
    [InlineData(3_600_000, null, "it was far ahead: nobody knows when that was")]
    [InlineData(-5_000, null, "it was behind")]
    public void A_run_that_was_killed_before_has_the_time_of_its_wall_clock(long shift, long? time, string why)
    {
        var spans = None.Begin(1_001, shift).Close(ceiling: 2_000)
            .Begin(2_001, shift: 0).Settle(last: 2_100, shift: 99_000, began: 100_999, tolerance: 60_000);

        Assert.True(time == spans.TimeOf(Version.Of(1_001, 1, Node))?.Milliseconds, why);
        Assert.Equal(101_001, spans.TimeOf(Version.Of(2_001, 1, Node))?.Milliseconds);
    }

    [Fact]
    public void What_is_settled_stays_the_same_after_a_restart()
    {
        var settled = None.Begin(1_001, shift: 0).Settle(last: 1_500, shift: 60_000, began: 61_000, tolerance: 0);
        var version = Version.Of(1_200, 1, Node);

        var later = ProvisionalSpans.Parse(Node, settled.ToString()).Close(ceiling: 9_000)
            .Settle(last: 9_000, shift: 0, began: 500_000, tolerance: 0);

        Assert.True(later.IsPending);
        Assert.Equal(settled.TimeOf(version), later.TimeOf(version));
        Assert.False(later.Finish().IsPending);
        Assert.Equal(settled.TimeOf(version), later.Finish().TimeOf(version));
    }

    [Fact]
    public void A_node_that_keeps_restarting_keeps_a_bounded_number_of_spans()
    {
        var spans = None;
        for (var run = 1; run <= 1_000; run++)
            spans = spans.Begin(run * 1_000, shift: 0).Close(run * 1_000 + 500);

        Assert.InRange(spans.ToString().Length, 1, 2_000);
    }
}
