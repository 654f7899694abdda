using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>On a ring of three nodes, a counter goes from 1 to 2 at the second tick, when a request arrives.</summary>
public sealed class RefusalCheckerTests
{
    private static readonly Entry One = Entry.Put(Key.Of("k"), Version.Of(4, 0, 1), "1"u8.ToArray());
    private static readonly Entry Two = Entry.Put(One.Key, Version.Of(5, 0, 1), "2"u8.ToArray());

    private static readonly Operation AtBound = new()
    {
        Client = 0,
        Node = 0,
        Kind = OperationKind.Add,
        Key = "k",
        Ack = 2,
        From = 3,
        Outcome = Outcome.Refused,
        Status = 409,
        Start = 2,
        End = 3,
    };

    private readonly RecordedRing _ring = new();
    private readonly RefusalChecker _checker;

    public RefusalCheckerTests()
    {
        _checker = new RefusalChecker(_ring.Ledger, _ring.Majorities, new Tally());
        _ring.Write(One, 0, 1, 2);
        _ring.Now = 2;
        _ring.Commit(Two, 0);
        _ring.Show(One, 2);
    }

    [Theory, InlineData(2, 2, 0), InlineData(2, 1, 1), InlineData(1, 2, 1)]
    public void A_refusal_names_a_state_that_a_majority_has_shown_since_it_arrived(
        int named, int showers, int objections)
    {
        _ring.Show(Two, [.. Enumerable.Range(0, showers)]);
        var tag = (named == 1 ? One : Two).Tag.Value;
        var put = AtBound with { Kind = OperationKind.Put, Condition = Precondition.Absent, Status = 412 };
        var check = KeyPart.Get("k", tag: tag) with { HasFailed = true };
        var call = new RecordedCall { Parts = [check], Outcome = Outcome.Refused, Start = 2, End = 3 };

        Assert.Equal(objections, _checker.OfKeys([put with { Version = tag }]).Count());
        Assert.Equal(objections, _checker.OfKeys([AtBound with { Value = $"{named}" }]).Count());
        Assert.Equal(objections, _checker.OfTransactions([call], copies: 3).Count());
    }

    [Fact]
    public void What_was_shown_to_another_node_refuses_nothing()
    {
        _ring.Asker = 1;
        _ring.Show(Two, 0, 1);
        Assert.Single(_checker.OfKeys([AtBound with { Value = "2" }]));
    }
}
