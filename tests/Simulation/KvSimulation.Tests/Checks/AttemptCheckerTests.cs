using KvHistory;
using KvMessages.Replica;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>One put on a ring of three nodes, which meets a newer version.</summary>
public sealed class AttemptCheckerTests
{
    private static readonly Entry First = Entry.Put(Key.Of("k"), Version.Of(5, 0, 0), "value"u8.ToArray());
    private static readonly Version Rival = Version.Of(6, 0, 1);
    private static readonly Entry Second = First.Restamp(Version.Of(7, 0, 0));

    private static readonly Operation Put = new()
    {
        Client = 0,
        Node = 0,
        Kind = OperationKind.Put,
        Key = "k",
        Value = "value",
        Ack = 2,
        From = 3,
        Outcome = Outcome.Unknown,
        Start = 1,
        End = 2,
    };

    private readonly RecordedRing _ring = new();
    private readonly AttemptChecker _checker;

    public AttemptCheckerTests() => _checker = new AttemptChecker(_ring.Ledger, _ring.Quorums, new Tally());

    [Theory, InlineData(false, 0), InlineData(true, 1)]
    public void A_stored_version_is_restamped_only_if_two_replicas_never_show_it(bool mayHaveShown, int objections)
    {
        _ring.Write(First, 0);
        Refuse(1, mayHaveShown: false);
        Refuse(2, mayHaveShown);
        _ring.Write(Second, 0);
        Assert.Equal(objections, _checker.OfRestamps([Put]).Count());
    }

    [Fact]
    public void A_denial_after_the_restamp_is_too_late()
    {
        _ring.Write(First, 0);
        Refuse(1, mayHaveShown: false);
        _ring.Write(Second, 0);
        Refuse(2, mayHaveShown: false);
        Assert.Single(_checker.OfRestamps([Put]));
    }

    [Theory, InlineData(false, 0), InlineData(true, 1)]
    public void A_replacement_is_one_of_the_two_denials(bool mayHaveShown, int objections)
    {
        _ring.Write(First, 0);
        Refuse(1, mayHaveShown);
        _ring.Answer(0, new ReplaceReplica(Second, First.Version), new Journaled(Second.Version));
        Assert.Equal(objections, _checker.OfRestamps([Put]).Count());
    }

    [Fact]
    public void A_version_is_dead_only_as_long_as_no_journal_gets_it()
    {
        Refuse(1, mayHaveShown: true);
        _ring.Write(Second, 1);
        Assert.Empty(_checker.OfRestamps([Put]));

        _ring.Commit(First, 0);
        Assert.Single(_checker.OfRestamps([Put]));
    }

    [Theory, InlineData(2, 0), InlineData(1, 1)]
    public void A_ballot_writes_only_after_a_majority_has_promised(int early, int objections)
    {
        for (var node = 0; node < 3; node++)
        {
            if (node == early)
                _ring.Write(Second, 0);
            _ring.Answer(
                node, new PrepareReplica(Second.Key, Second.Version, Version.None), new Promised(null, [], false));
        }

        Assert.Equal(objections, _checker.OfBallots().Count());
    }

    private void Refuse(int node, bool mayHaveShown) =>
        _ring.Answer(node, new WriteReplica(First), new Superseded(Rival, mayHaveShown));
}
