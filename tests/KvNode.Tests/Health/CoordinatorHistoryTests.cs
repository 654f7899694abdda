using KvMessages.Peer;
using KvNode.Health;
using KvNode.Peers.Breaker;
using Second = KvNode.Health.CoordinatorHistory.Second;

namespace KvNode.Tests.Health;

public sealed class CoordinatorHistoryTests
{
    private static readonly OutcomeCounts Failing = Timeline.OutcomesOf('x');

    private static readonly Dictionary<string, Second> Situations = new()
    {
        ["reads fail"] = new() { Reads = Failing },
        ["writes fail among many reads"] = new() { Writes = Failing, Reads = Timeline.OutcomesOf('!') },
        ["one key fails"] = new() { Reads = Timeline.OutcomesOf('k') },
        ["large values fail"] = new() { Large = Failing },
        ["clients compete"] = new() { Conditional = Failing with { Succeeded = 1 } },
        ["no transaction succeeds"] = new() { Conditional = Failing },
        ["a flood gets late answers"] = new() { Writes = Failing, HasHeavyLoad = true },
        ["some keys have no majority"] = new() { Writes = Failing, HasKnownCause = true },
    };

    private readonly CoordinatorHistory _history = new();
    private TimeSpan _now;

    [Theory]
    [InlineData("reads fail", false, true, true)]
    [InlineData("writes fail among many reads", false, true, false)]
    [InlineData("one key fails", false, false, false)]
    [InlineData("one key fails", true, true, true)]
    [InlineData("large values fail", false, false, false)]
    [InlineData("large values fail", true, true, true)]
    [InlineData("clients compete", false, false, false)]
    [InlineData("clients compete", true, true, true)]
    [InlineData("no transaction succeeds", false, true, false)]
    [InlineData("a flood gets late answers", false, true, false)]
    [InlineData("a flood gets late answers", true, true, true)]
    [InlineData("some keys have no majority", true, true, false)]
    public void What_a_client_can_cause_counts_only_if_the_peers_confirm_it(
        string situation, bool isConfirmed, bool isFault, bool isWithdrawn)
    {
        Play("60x", _ => Situations[situation] with { ArePeersTroubled = isConfirmed });

        Assert.Equal((isFault, isWithdrawn), (_history.Failing is not null, IsWithdrawnBeside("..")));
    }

    [Theory]
    [InlineData("30! 11x", true)]
    [InlineData("30! 9x 1! 9x 1! 9x", false)]
    [InlineData("11x 1! 1x", true)]
    [InlineData("11x 20!", false)]
    public void Conditional_writes_are_a_fault_as_soon_as_none_has_won_for_ten_seconds(string script, bool isFault)
    {
        Play(script, outcomes => new() { Conditional = outcomes });

        Assert.Equal(isFault, _history.Failing is not null);
    }

    [Theory]
    [InlineData("60t", true, false)]
    [InlineData("10x", true, false)]
    [InlineData("13x", true, true)]
    [InlineData("60! 20x", true, true)]
    [InlineData("20x 24!", true, true)]
    [InlineData("20x 25_", true, false)]
    [InlineData("20x 44_", true, false)]
    [InlineData("20x 40_ 1x", true, true)]
    [InlineData("20x 40_ 1k", true, false)]
    [InlineData("20x 45_", false, false)]
    public void A_withdrawn_node_returns_on_trial_and_keeps_its_fault_meanwhile(
        string script, bool isFault, bool isWithdrawn)
    {
        Play(script, outcomes => new() { Writes = outcomes });

        Assert.Equal((isFault, isWithdrawn), (_history.Failing is not null, IsWithdrawnBeside("..")));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(".", false)]
    [InlineData("..", true)]
    [InlineData(".x", false)]
    [InlineData(".?", false)]
    [InlineData("...x", true)]
    [InlineData("..xx", false)]
    public void A_node_withdraws_only_while_most_members_are_known_to_be_sound(string others, bool isWithdrawn)
    {
        Play("20x", outcomes => new() { Writes = outcomes });

        Assert.Equal(isWithdrawn, IsWithdrawnBeside(others));
    }

    /// <param name="others"><c>x</c> fails too, and <c>?</c> was last heard before it could have said so.</param>
    private bool IsWithdrawnBeside(string others) => _history.Withdrawal.IsWithdrawn(_now,
    [
        .. others.Select(peer => (
            peer == 'x' ? NodeFaults.FailingRequests : NodeFaults.None, TimeSpan.FromSeconds(peer == '?' ? 10 : 0))),
    ]);

    private void Play(string script, Func<OutcomeCounts, Second> secondOf)
    {
        foreach (var (now, letter) in Timeline.Of(script))
        {
            _now = now;
            _history.Add(now, secondOf(Timeline.OutcomesOf(letter)));
        }
    }
}
