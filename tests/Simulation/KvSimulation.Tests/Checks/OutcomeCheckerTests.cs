using KvHistory.Transactions;
using KvNode.Transactions.Rules;
using KvSimulation.Invariants;
using Outcome = KvHistory.Outcome;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>The first of three nodes has a transaction that writes one key.</summary>
public sealed class OutcomeCheckerTests
{
    private static readonly Entry Open = Entry.Put(HiddenKeys.Slot(0), Version.Of(3, 0, 0), default);
    private static readonly Entry Old = Entry.Put(Key.Of("k"), Version.Of(4, 0, 1), "old"u8.ToArray());
    private static readonly Entry New = Entry.Put(Old.Key, Version.Of(5, 0, 0), "new"u8.ToArray());
    private static readonly Entry Locked = Old.Lift(New.Tag).WithIntent(new Intent(Slot: 0, Open.Tag, Open.Tag));

    private static readonly Entry Committed = Entry.Put(
        Open.Key, Version.Of(6, 0, 0), new Commit(Open.Tag, new Dictionary<Key, Entry> { [New.Key] = New }).ToBytes());

    private readonly RecordedRing _ring = new();
    private readonly OutcomeChecker _checker;

    public OutcomeCheckerTests() => _checker = new OutcomeChecker(_ring.Ledger, _ring.Majorities, new Tally(), 3);

    [Theory]
    [InlineData("lock commit settle", 0), InlineData("lock half-commit settle", 1)]
    [InlineData("lock abort remove", 0), InlineData("lock remove", 1), InlineData("lock commit remove", 1)]
    [InlineData("lock half-commit give-up", 0), InlineData("lock commit give-up", 1)]
    public void An_intent_is_settled_as_a_majority_of_its_slot_has_decided(string story, int objections)
    {
        Play(story);
        Assert.Equal(objections, _checker.OfSettling().Count());
    }

    [Theory, InlineData("lock commit settle reopen", 0), InlineData("lock commit reopen settle", 1)]
    public void A_slot_forgets_only_a_settled_commit(string story, int objections)
    {
        Play(story);
        Assert.Equal(objections, _checker.OfReopening().Count());
    }

    [Theory]
    [InlineData("lock views commit", 0), InlineData("lock veto commit", 0), InlineData("views lock commit", 1)]
    [InlineData("lock commit views", 1), InlineData("views commit lock", 1)]
    public void The_views_are_read_between_the_intents_and_the_commit(string story, int objections)
    {
        Play(story);
        Assert.Equal(objections, _checker.OfCommits().Count());
    }

    [Theory, InlineData("lock commit", 0), InlineData("lock half-commit", 1)]
    public void An_answer_with_a_new_tag_waits_for_the_commit(string story, int objections)
    {
        Play(story);
        var read = KeyPart.Get("k", "new", New.Tag.Value);
        var call = new RecordedCall { Parts = [read], Outcome = Outcome.Acknowledged, Start = 1, End = _ring.Now };
        Assert.Equal(objections, _checker.OfAnswers([call]).Count());
    }

    private void Play(string story)
    {
        var (own, others) = (Version.Of(7, 0, 0), Version.Of(7, 0, 1));
        Dictionary<string, Action> steps = new()
        {
            ["lock"] = () => Amend(Old, Locked),
            ["views"] = () => _ring.Show(Entry.Put(HiddenKeys.Views, Old.Version, default), 0, 1),
            ["veto"] = () => _ring.Lift(Entry.Put(HiddenKeys.Veto(9), own, default), 0, 1),
            ["commit"] = () => _ring.Write(Committed, 0, 1),
            ["half-commit"] = () => _ring.Write(Committed, 0),
            ["abort"] = () => _ring.Write(Open.Restamp(others), 0, 1),
            ["settle"] = () => Amend(Locked, New.Lift(own)),
            ["remove"] = () => Amend(Locked, Old.Lift(others)),
            ["give-up"] = () => Amend(Locked, Old.Lift(own)),
            ["reopen"] = () =>
            {
                _ring.Promise(Committed, own, 0, 1);
                _ring.Write(Open.Restamp(own), 0, 1);
            },
        };
        foreach (var step in story.Split(' '))
        {
            _ring.Now++;
            steps[step]();
        }
    }

    private void Amend(Entry basis, Entry amended)
    {
        _ring.Promise(basis, amended.Version, 0, 1);
        _ring.Lift(amended, 0, 1);
    }
}
