using KvMessages;
using KvNode.Ballots;

namespace KvNode.Tests.Ballots;

/// <summary>A ballot that has begun without its permit. <see cref="BallotScript"/> reads the events.</summary>
public sealed class EarlyPrepareTests
{
    private static readonly AmendEntity Deletion = new(Stage.Key, basis => Entry.Tombstone(basis.Key, basis.Version))
    {
        Timeout = Stage.Deadline,
    };

    [Theory]
    [InlineData("turn ab:empty c:empty", "prepare 10, prepared")]
    [InlineData("turn ab:empty grant ab:ok", "prepare 10, prepared, write, written 10")]
    [InlineData("turn a:empty grant b:empty ab:ok", "prepare 10, write, written 10")]
    [InlineData("turn ab:value", "prepare 10, lift, condition failed")]
    [InlineData("turn a:empty b:deleted ab:ok alarm ab:deleted", "prepare 10, lift, prepare 11, prepared")]
    public void A_put_writes_only_with_its_permit(string events, string expected) =>
        Assert.Equal(expected, Early().Play(events));

    [Theory]
    [InlineData("turn ab:value", "prepare 10, prepared")]
    [InlineData("turn ab:value grant ab:ok", "prepare 10, prepared, lift, stored")]
    [InlineData("turn ab:value grant ab:outbid alarm", "prepare 10, prepared, lift, conflict, prepare 21")]
    public void An_amendment_lifts_only_with_its_permit(string events, string expected) =>
        Assert.Equal(expected, Early(Deletion).Play(events));

    [Theory]
    [InlineData("turn ab:empty c:value grant", "prepare 10, prepared, lift")]
    [InlineData("turn ab:empty c:moved grant alarm", "prepare 10, prepared, prepare 11")]
    public void What_the_last_replica_says_meanwhile_counts(string events, string expected) =>
        Assert.Equal(expected, Early().Play(events));

    [Theory]
    [InlineData("withdraw turn", "unavailable")]
    [InlineData("turn ab:empty withdraw", "prepare 10, prepared, lift, unavailable")]
    [InlineData("turn ab:empty withdraw abc:outbid", "prepare 10, prepared, lift, unavailable")]
    [InlineData("turn withdraw ab:empty", "prepare 10, lift, unavailable")]
    [InlineData("turn withdraw bc:outbid alarm ab:empty", "prepare 10, conflict, prepare 21, lift, unavailable")]
    [InlineData("turn a:empty b:deleted withdraw ab:ok alarm", "prepare 10, lift, unavailable")]
    public void A_released_ballot_only_closes_its_promises(string events, string expected) =>
        Assert.Equal(expected, Early().Play(events));

    [Theory, InlineData("grant", true), InlineData("withdraw", false), InlineData("alarm", false)]
    public void A_released_amendment_changes_nothing(string decision, bool isAmended)
    {
        var script = Early(Deletion);

        script.Play($"turn ab:value {decision}");

        Assert.Equal(isAmended, script.Sent!.IsTombstone);
    }

    [Fact]
    public void A_released_ballot_passes_the_turn_on_before_its_lift_is_answered() => Assert.Equal(
        "prepare 10, prepared, lift, unavailable, condition is next", Early().Play("turn arrival ab:empty withdraw"));

    [Theory, InlineData("turn ab:empty alarm", 2), InlineData("turn slow ab:empty alarm", 600)]
    public void It_waits_for_its_permit_only_as_long_as_for_a_last_replica(string events, int milliseconds)
    {
        var script = Early();

        Assert.Equal("prepare 10, prepared, lift, unavailable", script.Play(events));

        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), script.Now);
    }

    [Fact]
    public void A_deadline_that_passes_without_the_permit_leaves_no_doubt() =>
        Assert.Equal("prepare 10, prepared, not applied", Early().Play("turn ab:empty deadline"));

    [Theory, InlineData(true), InlineData(false)]
    public void A_permit_is_decided_once_and_wakes_its_ballot_once(bool isGrantedFirst)
    {
        var prepare = new EarlyPrepare(Deletion);
        var wakes = 0;
        prepare.AwaitPermit(() => wakes++);

        if (!isGrantedFirst)
            prepare.Withdraw();
        Assert.Equal(isGrantedFirst, prepare.TryGrant(Deletion));
        prepare.Withdraw();

        Assert.Equal((isGrantedFirst ? Permit.Granted : Permit.Withdrawn, 1), (prepare.Permit, wakes));
    }

    [Fact]
    public void A_permit_that_comes_just_before_the_ballot_waits_for_it_is_not_missed()
    {
        var prepare = new EarlyPrepare(Deletion);
        var wakes = 0;
        prepare.TryGrant(Deletion);

        prepare.AwaitPermit(() => wakes++);

        Assert.Equal(1, wakes);
    }

    private static BallotScript Early(ClientRequest? request = null) =>
        new() { Request = request ?? new BallotScript().Request, Permit = Permit.Pending };
}
