using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>The attempt has the tag 5, and the key's newest entry the tag 7 unless a test says otherwise.</summary>
public sealed class AttemptTests
{
    private static readonly Attempt Five = new(V(5), IsTraceable: true);

    [Fact]
    public void An_attempt_above_the_newest_tag_is_dead_whoever_is_silent() =>
        Assert.Equal(Fate.Dead, Five.Judge(Value(3).Lift(V(9)), [Holds(Value(3)), Holds(Value(3)), null]));

    [Fact]
    public void An_attempt_that_is_the_newest_entry_leads_also_when_it_was_lifted() =>
        Assert.Equal(Fate.Leading, Five.Judge(Value(5).Lift(V(9)), [Holds(Value(5).Lift(V(9)), 9), Holds(null), null]));

    [Fact]
    public void An_overwritten_attempt_that_a_majority_has_shown_is_applied() =>
        Assert.Equal(Fate.Applied, Judge(Shown(5, 6), Shown(6), null));

    [Fact]
    public void Minorities_that_have_shown_it_under_different_versions_do_not_add_up() =>
        Assert.Equal(Fate.Dead, Judge(Shown(5), Shown(6), Shown()));

    [Fact]
    public void An_attempt_that_a_majority_has_never_shown_is_dead() =>
        Assert.Equal(Fate.Dead, Judge(Shown(), Shown(), null));

    [Fact]
    public void A_silent_replica_may_have_completed_the_majority() =>
        Assert.Equal(Fate.Undecided, Judge(Shown(5), Shown(), null));

    [Fact]
    public void A_replica_that_has_forgotten_may_have_completed_the_majority() =>
        Assert.Equal(Fate.Undecided, Judge(Shown(5), Shown(), Shown() with { MayHaveForgotten = true }));

    [Fact]
    public void The_owners_of_another_ring_are_no_witnesses() => Assert.Equal(
        Fate.Undecided, (Five with { IsTraceable = false }).Judge(Value(7), [Shown(), Shown(), Shown()]));

    [Theory]
    [InlineData(2, 0, nameof(Fate.Dead))]
    [InlineData(2, 1, nameof(Fate.Undecided))]
    [InlineData(3, 0, nameof(Fate.Applied))]
    public void An_attempt_needs_three_of_five_owners(int shown, int silent, string fate) => Assert.Equal(
        fate, Judge([.. Enumerable.Range(0, 5).Select(i => i < shown ? Shown(5) : i < 5 - silent ? Shown() : null)])
            .ToString());

    private static Promised Shown(params int[] versions) => Holds(Value(7), versions);

    private static Fate Judge(params Promised?[] owners) => Five.Judge(Value(7), owners);
}
