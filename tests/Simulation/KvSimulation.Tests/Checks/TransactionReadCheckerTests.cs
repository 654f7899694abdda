using KvHistory.Transactions;
using KvNode.Transactions.Rules;
using KvSimulation.Invariants;
using Version = KvMessages.Version;

namespace KvSimulation.Tests.Checks;

/// <summary>One transaction on a ring of three nodes. A story names the keys in the order of their rounds.</summary>
public sealed class TransactionReadCheckerTests
{
    private static readonly Version Old = Version.Of(5, 0, 0);
    private static readonly Version Locked = Version.Of(7, 0, 0);
    private static readonly Intent Intent = new(Slot: 0, Id: Version.Of(6, 0, 0), Age: Version.Of(6, 0, 0));

    private readonly RecordedRing _ring = new();

    [Theory]
    [InlineData("abcabc", 0), InlineData("abcab", 0), InlineData("abca", 1), InlineData("aabbcc", 1)]
    [InlineData("abab", 1)]
    public void All_keys_but_one_are_read_again_after_all_were_read(string story, int objections)
    {
        foreach (var key in story)
            _ring.Show(ValueOf(key), 0, 1);
        Assert.Equal(objections, ObjectionsTo([.. "abc".Select(ReadOf)]).Count);
    }

    [Fact]
    public void The_late_answer_of_a_third_replica_is_no_second_read()
    {
        _ring.Show(ValueOf('a'), 0, 1);
        _ring.Show(ValueOf('b'), 0, 1, 2);
        _ring.Show(ValueOf('a'), 2);
        Assert.Contains("again", Assert.Single(ObjectionsTo(ReadOf('a'), ReadOf('b'))));
    }

    [Fact]
    public void A_majority_shows_the_tag_that_is_read()
    {
        _ring.Show(ValueOf('a'), 0);
        _ring.Show(ValueOf('a').Restamp(Locked), 1);
        Assert.Contains("owners of 'a' has shown", Assert.Single(ObjectionsTo(ReadOf('a'))));
    }

    [Theory, InlineData(2, 0), InlineData(1, 1)]
    public void A_false_condition_needs_a_quorum_of_its_key_only(int answers, int objections)
    {
        _ring.Show(ValueOf('a'), [.. Enumerable.Range(0, answers)]);
        Assert.Equal(objections, ObjectionsTo(ReadOf('a') with { HasFailed = true }, ReadOf('b')).Count);
    }

    /// <param name="story">A full stop stands for the commit.</param>
    [Theory, InlineData("abab.", 0), InlineData("ab.ab", 1)]
    public void Intents_are_verified_before_the_commit(string story, int objections)
    {
        var written = "ab".Select(key => ValueOf(key).Restamp(Locked)).ToDictionary(entry => entry.Key);
        foreach (var key in story)
        {
            if (key == '.')
                _ring.Commit(Entry.Put(HiddenKeys.Slot(0), Locked, new Commit(Intent.Id, written).ToBytes()), 0);
            else
                _ring.Show(ValueOf(key).Lift(Locked).WithIntent(Intent), 0, 1);
        }

        Assert.Equal(
            objections, ObjectionsTo([.. "ab".Select(key => KeyPart.Put($"{key}", "value", Locked.Value))]).Count);
    }

    private static Entry ValueOf(char key) => Entry.Put(Key.Of($"{key}"), Old, "value"u8.ToArray());

    private static KeyPart ReadOf(char key) => KeyPart.Get($"{key}", "value", Old.Value);

    private List<string> ObjectionsTo(params KeyPart[] parts)
    {
        var outcome = parts.Any(part => part.HasFailed) ? KvHistory.Outcome.Refused : KvHistory.Outcome.Acknowledged;
        var call = new RecordedCall { Parts = parts, Outcome = outcome, Start = 1, End = 2 };
        return [.. new TransactionReadChecker(_ring.Ledger, _ring.Quorums, new Tally(), copies: 3).Of([call])];
    }
}
