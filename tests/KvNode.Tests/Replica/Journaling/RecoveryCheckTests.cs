using KvNode.Replica.Journaling;
using KvNode.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>A journal and a state that do not belong together are refused: half of the data would be gone.</summary>
public sealed class RecoveryCheckTests
{
    private readonly RecoveryCheck _check = new(new JournalMark("journal", 5), "state");

    [Fact]
    public void Events_that_the_state_has_are_not_replayed_and_the_ones_behind_are()
    {
        Assert.False(_check.TryAdvance(4));
        Assert.False(_check.TryAdvance(5));
        Assert.True(_check.TryAdvance(6));
        Assert.True(_check.TryAdvance(7));
        Assert.True(_check.IsWhole(7));
    }

    [Fact]
    public void A_journal_whose_events_are_all_in_the_state_is_whole() => Assert.True(_check.IsWhole(5));

    [Theory]
    [InlineData(7)]
    [InlineData(100)]
    public void A_journal_that_begins_behind_the_state_is_refused(long first)
    {
        var refusal = Assert.Throws<EntryTableException>(() => _check.TryAdvance(first)).Message;

        Assert.Contains("event 6 is missing", refusal);
        Assert.Contains("state has events up to 5", refusal);
        Assert.Contains("move the folder aside", refusal);
    }

    [Fact]
    public void An_event_that_is_missing_in_the_middle_is_noticed()
    {
        _check.TryAdvance(6);

        Assert.Contains("event 7 is missing", Assert.Throws<EntryTableException>(() => _check.TryAdvance(8)).Message);
    }

    [Fact]
    public void Events_that_are_missing_at_the_end_are_noticed() =>
        Assert.Contains("event 6 is missing", Assert.Throws<EntryTableException>(() => _check.IsWhole(9)).Message);

    [Fact]
    public void A_journal_that_ends_before_the_state_is_not_whole()
    {
        Assert.False(_check.IsWhole(4));
        Assert.StartsWith("the journal was lost or is an older copy: it ends with event 4", _check.TooOld(4).Message);
    }

    [Fact]
    public void A_state_that_does_not_know_its_events_gets_all_that_there_are_and_a_gap_is_noticed()
    {
        var check = new RecoveryCheck(new JournalMark("journal", JournalMark.Unknown), "state");

        Assert.True(check.TryAdvance(41));
        Assert.True(check.TryAdvance(42));
        Assert.True(check.IsWhole(42));
        var refusal = Assert.Throws<EntryTableException>(() => check.TryAdvance(44)).Message;
        Assert.Contains("event 43 is missing", refusal);
        Assert.Contains("state has events up to 40", refusal);
        Assert.Throws<EntryTableException>(() => check.IsWhole(43));
    }
}
