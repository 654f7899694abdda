using KvMessages;
using KvNode.Peers;
using KvNode.Transactions.Forwarding;

namespace KvNode.Tests.Transactions.Forwarding;

public sealed class ForwardRulesTests
{
    private static readonly Dictionary<string, ForwardAnswered?> Answers = new()
    {
        ["lost"] = null,
        ["declined"] = ForwardAnswered.Declined,
        ["committed"] = new(new Committed([null], 2, 3), []),
        ["refused"] = new(new TransactionRefused(0, Tag: null, 2, 3), []),
        ["not applied"] = new(new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: false, ""), []),
        ["unknown"] = new(new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, ""), []),
    };

    /// <param name="self">A position in the preference list of five nodes, of which three are owners.</param>
    /// <param name="unfit">The positions of the nodes that are down, suspect, or of an older release.</param>
    [Theory]
    [InlineData(4, "", 0)]
    [InlineData(1, "", 0)]
    [InlineData(0, "", null)]
    [InlineData(4, "0", 1)]
    [InlineData(4, "01", 2)]
    [InlineData(1, "0", null)]
    [InlineData(0, "0", 1)]
    [InlineData(4, "012", null)]
    public void The_target_is_the_first_fit_owner_unless_that_is_the_node_itself(int self, string unfit, int? target)
    {
        var nodes = HashRing.Of("a:1", "b:1", "c:1", "d:1", "e:1").PreferenceList(partition: 7);
        var skipped = unfit.Select(digit => nodes[digit - '0']).ToList();

        var chosen = ForwardRules.TargetOf(
            nodes.First(3), nodes[self], node => skipped.Contains(node) ? null : Offer(1));

        Assert.Equal(target is { } position ? nodes[position] : null, chosen);
    }

    /// <summary>The latencies are in milliseconds; null stands for a release that announces none.</summary>
    [Theory]
    [InlineData(5, 0, 0, 0)]
    [InlineData(100, 2, 1, 1)]
    [InlineData(100, 100, 1, 2)]
    [InlineData(100, 60, 80, 0)]
    [InlineData(null, 1, 1, 0)]
    [InlineData(100, null, 100, 0)]
    public void All_nodes_pass_over_one_that_is_much_slower_than_another(int? first, int? second, int third, int target)
    {
        var nodes = HashRing.Of("a:1", "b:1", "c:1", "d:1", "e:1").PreferenceList(partition: 7);
        var latencies = new Dictionary<RingMember, int?>
        {
            [nodes[0]] = first,
            [nodes[1]] = second,
            [nodes[2]] = third,
        };

        Assert.All(nodes.AsSpan().ToArray(), self => Assert.Equal(
            nodes[target], ForwardRules.TargetOf(nodes.First(3), self, node => Offer(latencies[node])) ?? self));
    }

    [Theory]
    [InlineData(true, "lost", 9, false)]
    [InlineData(false, "lost", 9, true)]
    [InlineData(false, "lost", 0, false)]
    [InlineData(true, "declined", 1, true)]
    [InlineData(true, "declined", 0, false)]
    [InlineData(true, "committed", 9, false)]
    [InlineData(true, "refused", 9, false)]
    [InlineData(true, "not applied", 9, true)]
    [InlineData(true, "not applied", 5, false)]
    [InlineData(true, "unknown", 9, false)]
    public void The_origin_runs_only_what_cannot_have_written(bool writes, string answer, int secondsLeft, bool runs)
    {
        var operation = new TransactionOperation(writes ? TransactionVerb.Add : TransactionVerb.Get, Key.Of("k"));
        var request = new TransactionRequest([operation], Quorum.Majority(3), TimeSpan.FromSeconds(10));

        Assert.Equal(runs, ForwardRules.RunsAtOrigin(request, Answers[answer], TimeSpan.FromSeconds(secondsLeft)));
    }

    private static ForwardOffer Offer(int? milliseconds) =>
        new(Run: 1, TimeSpan.Zero, milliseconds * TimeSpan.FromMilliseconds(1));
}
