using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>Each row has events, as <see cref="BallotScript"/> reads them, and all that the write does.</summary>
public sealed class ConditionalWriteTests
{
    [Theory]
    [InlineData("", "AwaitingLevel", 0)]
    [InlineData("failure", "Done", 0)]
    [InlineData("level", "Queueing", 0)]
    [InlineData("level contended turn", "Pausing", 0)]
    [InlineData("level unlikely turn", "Reading", 0)]
    [InlineData("level turn", "Voting", 1)]
    [InlineData("level turn ab:outbid", "Pausing", 1)]
    [InlineData("level turn ab:outbid alarm", "Voting", 2)]
    [InlineData("level turn ab:empty ab:ok", "Answered", 1)]
    [InlineData("level turn ab:empty abc:ok", "Done", 1)]
    [InlineData("level turn ab:empty ab:ok deadline", "Done", 1)]
    public void A_write_passes_through_its_stages(string events, string stage, int ballots)
    {
        var script = new BallotScript { Ring = HashRing.Of(Stage.First) };

        Assert.StartsWith("raise level", script.Play(events), StringComparison.Ordinal);
        Assert.Equal((stage, ballots), (script.Write.Stage.ToString(), script.Ballots));
    }

    [Theory]
    [InlineData("turn-with-observation", "condition failed")]
    [InlineData("turn-with-old-observation", "prepare 10")]
    [InlineData("unlikely turn found", "read, condition failed")]
    [InlineData("unlikely turn not-found", "read, prepare 10")]
    [InlineData("unlikely turn failure", "read, unavailable")]
    [InlineData("unlikely turn no-memory not-found", "read, unavailable")]
    [InlineData("cold turn copy", "load, prepare 10")]
    [InlineData("cold turn alarm", "load, read")]
    [InlineData("cold turn alarm copy not-found", "load, read, prepare 10")]
    [InlineData("no-memory turn", "unavailable")]
    [InlineData("apart turn", "unavailable")]
    [InlineData("bad-clock turn", "unavailable")]
    [InlineData("cut-off turn", "not applied")]
    [InlineData("contended turn alarm", "")]
    [InlineData("contended turn alarm alarm", "prepare 10")]
    public void A_ballot_begins_only_if_it_has_a_chance(string events, string expected) =>
        Assert.Equal(expected, new BallotScript().Play(events));

    [Fact]
    public void A_closing_ballot_neither_yields_nor_reads() =>
        Assert.Equal("prepare 10", new BallotScript { IsClosing = true }.Play("contended unlikely turn"));

    [Theory]
    [InlineData("deadline turn", "not applied")]
    [InlineData("unlikely turn deadline found", "read, not applied")]
    [InlineData("turn deadline ab:empty", "prepare 10, not applied")]
    [InlineData("turn abc:failed deadline", "prepare 10, not applied")]
    [InlineData("turn ab:empty a:ok deadline", "prepare 10, write, unknown")]
    [InlineData("turn ab:empty ab:ok deadline", "prepare 10, write, written 10, hint 10 c")]
    [InlineData("turn ab:empty ab:ok c:moved", "prepare 10, write, written 10, hint 10 c")]
    [InlineData("turn ab:value ab:ok c:failed", "prepare 10, lift, condition failed, hint 10 c")]
    public void The_client_is_answered_once_and_only_what_a_majority_holds_is_hinted(string events, string expected) =>
        Assert.Equal(expected, new BallotScript().Play(events));

    [Theory]
    [InlineData("turn a:empty b:outbid c:empty", "prepare 10, write")]
    [InlineData("turn a:empty b:outbid alarm alarm", "prepare 10, conflict, prepare 21")]
    [InlineData("turn a:empty b:moved c:empty", "prepare 10")]
    [InlineData("turn a:empty b:moved alarm b:empty C:empty", "prepare 10, prepare 11")]
    public void A_conflict_or_a_new_ring_ends_a_ballot(string events, string expected) =>
        Assert.Equal(expected, new BallotScript().Play(events));

    [Theory]
    [InlineData("alarm ab:own", "prepare 21, lift, written 10")]
    [InlineData("alarm ab:overwritten", "prepare 21, lift, condition failed")]
    [InlineData("unlikely alarm", "prepare 21")]
    [InlineData("bad-clock alarm", "unknown")]
    [InlineData("cut-off alarm", "unknown")]
    [InlineData("alarm ab:empty abc:failed", "prepare 21, lift, unknown")]
    [InlineData("alarm ab:empty ab:ok bad-clock alarm", "prepare 21, lift, unavailable")]
    public void Only_a_ballot_can_settle_an_attempt(string events, string expected) => Assert.Equal(
        $"prepare 10, write, conflict, {expected}",
        new BallotScript().Play($"turn ab:empty a:ok bc:outbid {events}"));

    [Theory]
    [InlineData(true, "deadline", "unknown")]
    [InlineData(true, "turn-with-observation", "prepare 10")]
    [InlineData(true, "turn abc:value", "prepare 10, lift, condition failed")]
    [InlineData(false, "turn abc:value", "prepare 10, lift, unknown")]
    public void An_inherited_attempt_is_traced_only_in_its_own_ring(bool isOneRing, string events, string expected)
    {
        var sent = new SentEntry(V(2), ExpiresAt: null, isOneRing ? HashRing.Of(Conditional) : null);

        Assert.Equal(expected, new BallotScript { Inherited = sent }.Play(events));
    }

    [Theory]
    [InlineData(10, "prepare 10")]
    [InlineData(9, "unknown")]
    public void An_inherited_write_gets_no_ballot_beyond_its_window(long until, string expected)
    {
        var script = new BallotScript
        {
            Request = new BallotScript().Request with { Condition = null, Window = new(0, until) },
            Inherited = new SentEntry(V(2), ExpiresAt: null, HashRing.Of(Conditional)),
        };

        Assert.Equal(expected, script.Play("turn"));
    }

    [Theory]
    [InlineData(10, false, "prepare 10")]
    [InlineData(9, false, "unavailable")]
    [InlineData(9, true, "unknown")]
    public void A_write_gets_no_ballot_once_its_sender_has_given_up(long notAfter, bool wasSent, string expected)
    {
        var script = new BallotScript
        {
            Request = new BallotScript().Request with { NotAfter = notAfter },
            Inherited = wasSent ? new SentEntry(V(2), ExpiresAt: null, HashRing.Of(Conditional)) : default,
        };

        Assert.Equal(expected, script.Play("turn"));
    }

    [Theory]
    [InlineData("step cut-off turn", "not applied")]
    [InlineData("step turn checked ab:empty", "prepare 10, write")]
    [InlineData("step turn ab:empty alarm alarm deadline", "prepare 10, lift, not applied")]
    [InlineData("turn step ab:empty alarm checked alarm ab:deleted", "prepare 10, lift, prepare 11, write")]
    [InlineData("step turn a:empty checked-meanwhile b:empty", "prepare 10, lift")]
    [InlineData("turn later ab:empty alarm", "prepare 10, lift, unavailable")]
    public void A_ballot_with_a_deadline_writes_only_by_a_time_that_is_sure(string events, string expected)
    {
        var script = new BallotScript { Request = new BallotScript().Request with { NotAfter = 100 } };

        Assert.StartsWith(expected, script.Play(events), StringComparison.Ordinal);
        Assert.Equal(expected.Split("prepare").Length - 1, script.Ballots);
    }

    [Theory]
    [InlineData("turn ab:expiring", "prepare 10, write")]
    [InlineData("turn later ab:expiring ab:ok", "prepare 10, lift, condition failed")]
    public void Nothing_is_built_on_a_value_that_has_expired_by_the_peers_time(string events, string expected) =>
        Assert.Equal(expected, IfPresent().Play(events));

    [Theory]
    [InlineData("turn ab:expired", "prepare 10, lift, condition failed")]
    [InlineData("turn expiry ab:expiring", "prepare 10, lift")]
    [InlineData("turn expiry ab:expiring ab:ok", "prepare 10, lift, condition failed")]
    [InlineData("turn expiry ab:expiring ab:outbid", "prepare 10, lift, conflict")]
    public void A_value_that_expires_during_the_prepare_refuses_only_once_its_lift_is_accepted(
        string events, string expected) => Assert.Equal(expected, IfPresent().Play(events));

    [Theory]
    [InlineData("unlikely turn arrival found", 3, 2)]
    [InlineData("turn arrival ab:value", 3, 2)]
    [InlineData("turn arrival ab:empty arrival ab:ok", 10, 3)]
    public void An_observation_covers_only_the_requests_queued_before_it(string events, int tag, long arrivals)
    {
        var script = new BallotScript();

        script.Play(events);

        Assert.Equal(V(tag), script.Write.Observation?.State.Tag);
        Assert.Equal(arrivals, script.Write.Observation?.Arrivals);
    }

    [Fact]
    public void A_read_outlasts_its_request_and_still_serves_the_queue()
    {
        var script = new BallotScript();

        Assert.Equal("read, not applied", script.Play("unlikely arrival turn deadline not-found"));

        Assert.Equal((ConditionalStage.Done, 3L), (script.Write.Stage, script.Write.Observation!.Arrivals));
    }

    [Theory]
    [InlineData("turn ab:outbid alarm", "prepare 21")]
    [InlineData("turn ab:outbid handled alarm", "not applied")]
    public void A_closing_ballot_does_not_compete_with_one_that_does_its_job(string events, string expected) =>
        Assert.Equal($"prepare 10, conflict, {expected}", new BallotScript { IsClosing = true }.Play(events));

    [Theory]
    [InlineData("turn a:empty b:outbid alarm", 2)]
    [InlineData("turn slow a:empty b:outbid alarm", 600)]
    public void The_last_replica_gets_as_long_again_as_the_others_took(string events, int milliseconds)
    {
        var script = new BallotScript();

        Assert.Equal("prepare 10, conflict", script.Play(events));

        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), script.Now);
    }

    [Fact]
    public void A_write_that_fails_gives_up_its_claim()
    {
        var script = new BallotScript();

        script.Play("turn a:empty bc:failed");

        Assert.Equal(V(10), script.Abandoned);
    }

    private static BallotScript IfPresent() =>
        new() { Request = new BallotScript().Request with { Condition = Condition.Present }, Copy = Value(3) };
}
