using KvHistory;
using KvMessages.Replica;
using KvNode.Transactions.Rules;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>One request on a ring of three nodes, which runs from time 1 to time 2.</summary>
public sealed class QuorumCheckerTests
{
    private static readonly Key Key = Key.Of("k");
    private static readonly Entry Value = Entry.Put(Key, Version.Of(5, 0, 0), "value"u8.ToArray());
    private static readonly Entry Newer = Entry.Tombstone(Key, Version.Of(6, 0, 0));
    private static readonly Intent Intent = new(Slot: 0, Id: Version.Of(1, 0, 0), Age: Version.Of(1, 0, 0));
    private static readonly Entry Slot = Entry.Put(
        HiddenKeys.Slot(0), Newer.Version,
        new Commit(Intent.Id, new Dictionary<Key, Entry> { [Key] = Value }).ToBytes());

    private static readonly Operation Read = new()
    {
        Client = 0,
        Node = 0,
        Kind = OperationKind.Get,
        Key = "k",
        Value = "value",
        Version = Value.Version.Value,
        Ack = 2,
        From = 3,
        Outcome = KvHistory.Outcome.Acknowledged,
        Start = 1,
        End = 2,
    };

    private static readonly Operation Refused =
        Read with { Kind = OperationKind.Put, Outcome = KvHistory.Outcome.Refused, Version = null };

    private readonly RecordedRing _ring = new();
    private readonly QuorumChecker _checker;

    public QuorumCheckerTests() => _checker = new QuorumChecker(_ring.Ledger, _ring.Quorums, new Tally());

    [Theory, InlineData(2, 1, 0), InlineData(1, 1, 1), InlineData(2, 0, 1), InlineData(2, 3, 1)]
    public void A_majority_shows_what_a_read_returns_while_it_runs(int nodes, long at, int objections)
    {
        _ring.Now = at;
        Store(Value, nodes, isShown: true);
        Assert.Equal(objections, _checker.OfReads([Read]).Count());
        Assert.Single(_checker.OfReads([Read with { Value = null, Version = null }]));
    }

    [Theory, InlineData(2, 1, 0), InlineData(1, 1, 1), InlineData(2, 0, 1)]
    public void A_majority_answers_while_a_write_is_decided(int nodes, long at, int objections)
    {
        _ring.Now = at;
        Store(Value, nodes, isShown: true);
        var notAdded = Refused with { Kind = OperationKind.Add, Status = 409 };
        Assert.Equal(objections, _checker.OfDecisions([notAdded, Refused with { Status = 503 }]).Count());
    }

    [Fact]
    public void Answers_under_different_placements_are_no_quorum()
    {
        _ring.Show(Value, 0);
        _ring.State = RecordedRing.Of(nodes: 4);
        _ring.Show(Value, 1);
        Assert.Single(_checker.OfDecisions([Read]));

        _ring.State = RecordedRing.Of(nodes: 3);
        _ring.Show(Value, 2);
        Assert.Empty(_checker.OfDecisions([Read]));
    }

    [Fact]
    public void Answers_from_both_sides_of_a_loss_of_data_are_no_quorum()
    {
        _ring.Show(Value, 0);
        _ring.State = _ring.State.With(_ring.State.Nodes[0].Renew(1).Renew(2));
        _ring.Show(Value, 1);
        Assert.Single(_checker.OfDecisions([Read]));
    }

    [Fact]
    public void Answers_to_another_coordinator_do_not_count()
    {
        _ring.Asker = 1;
        _ring.Show(Value, 0, 1, 2);
        Assert.Single(_checker.OfReads([Read]));
        Assert.Single(_checker.OfDecisions([Read]));
        Assert.Empty(_checker.OfReads([Read with { Node = 1 }]));
    }

    [Fact]
    public void A_majority_takes_the_very_version_of_an_acknowledged_write()
    {
        var put = Read with { Kind = OperationKind.Put };
        _ring.Write(Value, 0);
        _ring.Write(Newer, 1, 2);
        _ring.Answer(1, new WriteReplica(Value), new Superseded(Newer.Version));
        Assert.Single(_checker.OfWrites([put]));

        _ring.Answer(2, new WriteReplica(Value), new Superseded(Newer.Version) { IsOverwritten = true });
        Assert.Empty(_checker.OfWrites([put]));
    }

    [Theory, InlineData(2, 2, 0), InlineData(1, 2, 1), InlineData(2, 1, 1)]
    public void A_read_past_an_intent_needs_a_majority_for_it_and_its_commit(int intents, int commits, int objections)
    {
        Store(Entry.Tombstone(Key, Intent.Id).Lift(Value.Version).WithIntent(Intent), intents, isShown: true);
        Store(Slot, commits, isShown: true);
        Assert.Equal(objections, _checker.OfReads([Read]).Count());
    }

    [Theory, InlineData(1, 2, 2, 0), InlineData(1, 1, 2, 1), InlineData(1, 2, 3, 1), InlineData(2, 2, 2, 1)]
    public void A_refused_put_is_outranked_by_its_answer_and_never_shown_by_a_majority(
        int showing, int outranking, long at, int objections)
    {
        Store(Value, showing, isShown: true);
        _ring.Now = at;
        Store(Newer, outranking);
        Assert.Equal(objections, _checker.OfRefusals([Refused]).Count());
    }

    [Fact]
    public void The_commit_of_a_refused_transaction_counts_as_its_write()
    {
        Store(Slot, nodes: 1);
        Assert.Contains("slot", Assert.Single(_checker.OfRefusals([Refused])));
    }

    private void Store(Entry entry, int nodes, bool isShown = false)
    {
        for (var node = 0; node < nodes; node++)
        {
            _ring.Commit(entry, node);
            if (isShown)
                _ring.Show(entry, node);
        }
    }
}
