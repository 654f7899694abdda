using KvNode.Hints;

namespace KvNode.Tests.Hints;

public sealed class HintTurnsTests
{
    private readonly HintTurns _turns = new();

    [Fact]
    public void Two_peers_keep_their_turns_while_nobody_waits()
    {
        for (var second = 0; second < 10; second++)
            Assert.Equal(("+a", "+b"), (Ask("a", second), Ask("b", second)));
    }

    [Fact]
    public void A_third_peer_gets_the_turn_that_is_given_up()
    {
        Assert.Equal(("+a", "+b", "-c", "-d"), (Ask("a", 0), Ask("b", 0), Ask("c", 0), Ask("d", 0)));

        Assert.Equal("+c", Text(_turns.Leave("b", TimeSpan.Zero)));
        Assert.Equal("", Text(_turns.Leave("d", TimeSpan.Zero)));
    }

    [Fact]
    public void A_turn_passes_on_after_a_second_if_another_peer_waits()
    {
        Assert.Equal(("+a", "+b", "-c"), (Ask("a", 0), Ask("b", 0), Ask("c", 0)));

        Assert.Equal(("+a", "-a+c"), (Ask("a", 0.9), Ask("a", 1)));
    }

    [Fact]
    public void Silent_peers_lose_their_turns_and_their_places_in_the_line()
    {
        Assert.Equal(("+a", "+b", "-c", "-d"), (Ask("a", 0), Ask("b", 0), Ask("c", 0), Ask("d", 0)));

        Assert.Equal(("-d", "+d"), (Ask("d", 2), Ask("d", 3)));
    }

    [Fact]
    public void Of_99_peers_two_deliver_at_a_time_and_each_gets_a_turn()
    {
        var (sending, served) = (new HashSet<string>(), new HashSet<string>());
        for (var tick = 0; tick < 99 * 99; tick++)
        {
            foreach (var (node, hasTurn) in _turns.Ask($"n{tick % 99}", TimeSpan.FromSeconds(tick / 99.0)))
                _ = hasTurn ? sending.Add(node) : sending.Remove(node);
            Assert.Equal(Math.Min(tick + 1, 2), sending.Count);
            served.UnionWith(sending);
        }

        Assert.Equal(99, served.Count);
    }

    private static string Text(List<(string Node, bool HasTurn)> answers) =>
        string.Concat(answers.Select(answer => (answer.HasTurn ? "+" : "-") + answer.Node));

    private string Ask(string node, double second) => Text(_turns.Ask(node, TimeSpan.FromSeconds(second)));
}
