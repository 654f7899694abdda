using KvHistory;
using KvMessages.Replica;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>A conditional put on a ring of three nodes, whose first ballot has reached only one of them.</summary>
public sealed class VerdictCheckerTests
{
    private static readonly Entry Old = Entry.Put(Key.Of("k"), Version.Of(4, 0, 1), "old"u8.ToArray());
    private static readonly Entry Attempt = Entry.Put(Old.Key, Version.Of(5, 0, 0), "value"u8.ToArray());
    private static readonly Entry Rival = Entry.Put(Old.Key, Version.Of(6, 0, 1), "rival"u8.ToArray());
    private static readonly Version Next = Version.Of(7, 0, 0);

    private static readonly Operation Refused = new()
    {
        Client = 0,
        Node = 0,
        Kind = OperationKind.Put,
        Key = "k",
        Value = "value",
        Ack = 2,
        From = 3,
        Outcome = Outcome.Refused,
        Start = 1,
        End = 2,
    };

    private readonly RecordedRing _ring = new();
    private readonly VerdictChecker _checker;

    public VerdictCheckerTests()
    {
        _checker = new VerdictChecker(_ring.Ledger, _ring.Majorities, new Tally());
        _ring.Promise(Old, Attempt.Version, 0, 1);
        _ring.Write(Attempt, 0);
    }

    [Fact]
    public void An_attempt_is_not_dead_before_a_ballot_has_asked() => Assert.Single(_checker.OfDead([Refused]));

    [Theory, InlineData(2, 0), InlineData(1, 1)]
    public void An_attempt_above_the_basis_is_dead_only_once_a_majority_has_the_lift(int takers, int objections)
    {
        Trace(1, new Promised(Old, [], false));
        Trace(2, new Promised(Old, [], false));
        _ring.Lift(Old.Lift(Next), [.. Enumerable.Range(1, takers)]);
        Assert.Equal(objections, _checker.OfDead([Refused]).Count());
    }

    [Theory, InlineData(false, false, 0), InlineData(true, false, 1), InlineData(false, true, 1)]
    public void An_overwritten_attempt_is_dead_only_if_two_replicas_are_sure_not_to_have_shown_it(
        bool hasShown, bool mayHaveForgotten, int objections)
    {
        Trace(0, new Promised(Rival, hasShown ? [Attempt.Version] : [], mayHaveForgotten));
        Trace(1, new Promised(Rival, [], false));
        Assert.Equal(objections, _checker.OfDead([Refused]).Count());
    }

    [Theory, InlineData(2, 0), InlineData(1, 1)]
    public void A_leading_attempt_is_applied_only_once_a_majority_has_its_lift(int takers, int objections)
    {
        Trace(0, new Promised(Attempt, [Attempt.Version], false));
        Trace(1, new Promised(Old, [], false));
        _ring.Lift(Attempt.Lift(Next), [.. Enumerable.Range(0, takers)]);
        var applied = Refused with { Outcome = Outcome.Acknowledged, Version = Attempt.Tag.Value };
        Assert.Equal(objections, _checker.OfApplied([applied]).Count());
    }

    [Theory, InlineData(1, 0), InlineData(2, 1)]
    public void An_increment_shares_only_a_sum_that_was_sent_after_it_had_arrived(long arrival, int objections)
    {
        _ring.Now = 2;
        _ring.Write(Attempt, 1, 2);
        var add = Refused with { Kind = OperationKind.Add, Outcome = Outcome.Acknowledged, Start = arrival };
        Assert.Equal(objections, _checker.OfApplied([add]).Count());
    }

    private void Trace(int node, Promised promise) =>
        _ring.Answer(node, new PrepareReplica(Old.Key, Next, Attempt.Tag), promise);
}
