using KvNode.Transactions.Rules;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>One ballot on a ring of three nodes.</summary>
public sealed class BasisCheckerTests
{
    private static readonly Entry Old = Entry.Put(HiddenKeys.Slot(0), Version.Of(4, 0, 1), default);
    private static readonly Entry New = Old.Restamp(Version.Of(5, 0, 1));
    private static readonly Version Ballot = Version.Of(7, 0, 0);

    private readonly RecordedRing _ring = new();

    private IEnumerable<string> Objections => new BasisChecker(_ring.Ledger, new Tally()).Objections();

    [Theory, InlineData(true, 0), InlineData(false, 1)]
    public void A_write_needs_a_majority_with_one_version(bool isFirm, int objections)
    {
        _ring.Promise(New, Ballot, 0);
        _ring.Promise(isFirm ? New : Old, Ballot, 1);
        _ring.Write(Old.Restamp(Ballot), 0);
        Assert.Equal(objections, Objections.Count());
    }

    [Theory, InlineData(2, 0), InlineData(1, 1)]
    public void An_older_entry_is_lifted_only_if_it_is_the_newest_of_some_majority(int holders, int objections)
    {
        _ring.Promise(New, Ballot, 2);
        _ring.Promise(Old, Ballot, [.. Enumerable.Range(0, holders)]);
        _ring.Lift(Old.Lift(Ballot), 0);
        Assert.Equal(objections, Objections.Count());
    }

    [Theory, InlineData(true, 0), InlineData(false, 1)]
    public void A_commit_builds_on_the_slot_that_its_id_has_opened(bool isOpen, int objections)
    {
        _ring.Promise(isOpen ? Old : New, Ballot, 0, 1);
        _ring.Write(Entry.Put(Old.Key, Ballot, new Commit(Old.Tag, new Dictionary<Key, Entry>()).ToBytes()), 0);
        Assert.Equal(objections, Objections.Count());
    }

    [Fact]
    public void A_ballot_that_has_lifted_does_not_write_too()
    {
        _ring.Promise(Old, Ballot, 0, 1);
        _ring.Lift(Old.Lift(Ballot), 0);
        _ring.Write(Old.Restamp(Ballot), 1);
        Assert.Contains("another entry", Assert.Single(Objections));
    }
}
