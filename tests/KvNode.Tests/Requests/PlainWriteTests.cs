using KvMessages;

namespace KvNode.Tests.Requests;

/// <summary>Each row has events, as <see cref="WriteScript"/> reads them, and all that the write does.</summary>
public sealed class PlainWriteTests
{
    [Theory]
    [InlineData("", "Probing")]
    [InlineData("probe:5 a:ok", "Asking")]
    [InlineData("probe:5 a:ok b:ok", "Answered")]
    [InlineData("probe:5 a:ok b:ok c:ok", "Done")]
    [InlineData("probe:5 a:ok b:ok deadline", "Done")]
    [InlineData("probe:5 a:promised b:promised", "Done")]
    [InlineData("deadline", "Done")]
    public void A_write_passes_through_its_stages(string events, string stage)
    {
        var script = new WriteScript { AsksForVersion = true };

        script.Play(events);

        Assert.Equal(stage, script.Reached.ToString());
    }

    [Theory]
    [InlineData("a:ok a:ok", "write 10 abc")]
    [InlineData("a:ok b:ok c:ok", "write 10 abc, written 10")]
    [InlineData("a:ok b:ok c:newer", "write 10 abc, written 10")]
    [InlineData("a:ok b:ok c:failed", "write 10 abc, written 10, hint 10 c")]
    [InlineData("a:ok b:ok deadline", "write 10 abc, written 10, hint 10 c")]
    [InlineData("a:ok deadline b:ok deadline", "write 10 abc, unknown, hint 10 bc")]
    [InlineData("a:newer b:down c:down", "write 10 abc, not applied")]
    public void The_client_is_answered_once_and_what_may_be_stored_is_hinted(string events, string expected) =>
        Assert.Equal(expected, new WriteScript().Play(events));

    [Theory]
    [InlineData("a:newer b:newer a:ok b:ok", "write 10 abc, write 21 abc, written 21")]
    [InlineData("a:newer b:newer a:ok C:ok", "write 10 abc, write 21 abc")]
    [InlineData("a:ok b:newer c:down a:ok b:ok", "write 10 abc, replace 21 a, write 21 bc, written 21")]
    [InlineData("a:ok b:newer c:down deadline", "write 10 abc, replace 21 a, unknown")]
    [InlineData("a:ok b:shown c:shown", "write 10 abc, unknown")]
    [InlineData("a:far b:far", "write 10 abc, unknown")]
    public void Only_a_dead_version_is_followed_by_a_higher_one(string events, string expected) =>
        Assert.Equal(expected, new WriteScript().Play(events));

    [Theory]
    [InlineData(0, 10, "a:ok b:ok", "write 10 abc, written 10")]
    [InlineData(0, 9, "", "condition failed")]
    [InlineData(0, 0, "", "condition failed")]
    [InlineData(30, 40, "", "write 32 abc")]
    [InlineData(500, 600, "", "condition failed")]
    [InlineData(0, 21, "a:newer b:newer", "write 10 abc, write 21 abc")]
    [InlineData(0, 20, "a:newer b:newer", "write 10 abc, unknown")]
    [InlineData(0, 20, "a:ok b:newer c:down", "write 10 abc, unknown, hint 10 c")]
    public void A_write_gets_no_version_outside_its_window(long after, long until, string events, string expected) =>
        Assert.Equal(expected, new WriteScript { Window = new(after, until) }.Play(events));

    [Theory]
    [InlineData(10, "a:ok b:ok", "write 10 abc, written 10")]
    [InlineData(9, "", "unavailable")]
    [InlineData(21, "a:newer b:newer", "write 10 abc, write 21 abc")]
    [InlineData(20, "a:newer b:newer", "write 10 abc, unknown")]
    public void A_write_gets_no_version_once_its_sender_has_given_up(long notAfter, string events, string expected) =>
        Assert.Equal(expected, new WriteScript { NotAfter = notAfter }.Play(events));

    [Theory]
    [InlineData(2, 100L, "checked alarm", "wait, write 11 abc")]
    [InlineData(2, 100L, "alarm checked alarm", "wait, wait, write 11 abc")]
    [InlineData(2, 100L, "later checked alarm", "wait, unavailable")]
    [InlineData(2, 100L, "deadline checked alarm", "wait, not applied")]
    [InlineData(2, null, "", "write 10 abc")]
    [InlineData(1, 100L, "", "write 10 abc")]
    public void After_a_step_of_the_clock_a_quorum_write_with_a_deadline_waits_for_the_time(
        int ack, long? notAfter, string events, string expected) => Assert.Equal(
        expected,
        new WriteScript { Quorum = new(ack, 3), NotAfter = notAfter, Clock = { IsInDoubt = true } }.Play(events));

    [Fact]
    public void A_write_without_a_quorum_does_not_wait_for_the_time() => Assert.Equal(
        "not applied", new WriteScript { NotAfter = 100, HasQuorum = false, Clock = { IsInDoubt = true } }.Play(""));

    [Theory]
    [InlineData("step a:newer b:newer")]
    [InlineData("later a:newer b:newer")]
    public void A_write_that_a_pause_may_have_made_late_is_not_restamped(string events) =>
        Assert.Equal("write 10 abc, unknown", new WriteScript { NotAfter = 100 }.Play(events));

    [Theory]
    [InlineData("probe:15 a:newer b:newer", "probe, write 16 abc, written 16")]
    [InlineData("probe:15 a:ok b:shown", "probe, write 16 abc")]
    [InlineData("probe:none a:newer b:newer", "probe, write 10 abc, write 21 abc")]
    [InlineData("probe:500 a:newer b:newer", "probe, write 10 abc, write 21 abc")]
    [InlineData("probe:15 a:moved a:newer b:newer", "probe, write 16 abc, hold 16 abc, unknown")]
    [InlineData("deadline probe:15", "probe, not applied")]
    public void An_overwritten_entry_counts_only_above_the_version_of_a_quorum(string events, string expected) =>
        Assert.Equal(expected, new WriteScript { AsksForVersion = true }.Play(events));

    [Theory]
    [InlineData("a:ok b:moved b:ok", "write 10 abc, hold 10 abc")]
    [InlineData("a:moved B:moved a:ok b:ok", "write 10 abc, hold 10 abc, written 10")]
    [InlineData("a:moved a:newer b:newer", "write 10 abc, hold 10 abc, unknown")]
    [InlineData("a:ok b:ok c:moved", "write 10 abc, written 10, hint 10 c")]
    [InlineData("a:ok b:newer c:down a:moved", "write 10 abc, replace 21 a, unknown, hint 10 c")]
    [InlineData("a:ok b:newer c:down a:ok b:moved", "write 10 abc, replace 21 a, write 21 bc, hold 21 abc")]
    public void New_replicas_must_hold_the_same_version(string events, string expected) =>
        Assert.Equal(expected, new WriteScript().Play(events));

    [Theory]
    [InlineData(true, "a:promised b:promised c:ok deadline", "write 10 abc, ballot 10")]
    [InlineData(true, "a:ok b:promised c:failed", "write 10 abc, ballot 10")]
    [InlineData(true, "a:moved a:promised b:promised", "write 10 abc, hold 10 abc, ballot 10 untraceable")]
    [InlineData(true, "a:promised b:ok c:ok", "write 10 abc, written 10")]
    [InlineData(true, "a:ok b:promised deadline", "write 10 abc, unknown, hint 10 c")]
    [InlineData(true, "a:ok b:newer c:promised a:failed", "write 10 abc, replace 21 a, unknown")]
    [InlineData(false, "a:ok b:promised c:failed", "write 10 abc, unknown, hint 10 c")]
    public void A_ballot_takes_over_from_a_write_that_promises_stop(bool suits, string events, string expected) =>
        Assert.Equal(expected, new WriteScript { SuitsBallot = suits }.Play(events));

    [Theory]
    [InlineData("a:ok b:ok c:ok", "write 10 abc, written 10, hint new owners")]
    [InlineData("a:ok deadline", "write 10 abc, unknown, hint 10 bc")]
    public void Only_an_acknowledged_entry_is_hinted_to_future_owners(string events, string expected) =>
        Assert.Equal(expected, new WriteScript { IsMoving = true }.Play(events));

    [Theory]
    [InlineData(2, false, "not applied")]
    [InlineData(1, true, "unavailable")]
    [InlineData(1, false, "write 10 abc, unknown, hint 10 abc")]
    public void Before_a_peer_is_heard_only_a_write_with_one_ack_is_sent(int ack, bool isHindered, string expected)
    {
        var script = new WriteScript
        {
            Quorum = new Quorum(ack, 3),
            Clock = { IsCompared = false, IsHindered = isHindered },
        };

        Assert.Equal(expected, script.Play("deadline"));
        Assert.Equal(0, script.Clock.OpenProvisional);
    }

    [Theory]
    [InlineData(true, 1_010)]
    [InlineData(false, 1_021)]
    public void A_restamp_keeps_the_expiry_unless_the_write_was_provisional(bool isCompared, long expiresAt)
    {
        var script = new WriteScript { Quorum = new Quorum(1, 3), Clock = { IsCompared = isCompared } };

        Assert.Equal("write 10 abc, write 21 abc", script.Play("a:newer"));
        Assert.Equal(expiresAt, Assert.IsType<WriteReplica>(script.LastSent).Entry.ExpiresAt);
    }
}
