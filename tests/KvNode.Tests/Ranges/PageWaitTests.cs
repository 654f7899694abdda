using KvNode.Ranges;
using static KvNode.Ranges.PageWait.Step;

namespace KvNode.Tests.Ranges;

/// <summary>Three nodes, any two of which are enough. Times are milliseconds.</summary>
public sealed class PageWaitTests
{
    private readonly PageWait _wait = WithGrace(At(25));
    private TimeSpan _allowance;

    [Theory]
    [InlineData(2, 27)]
    [InlineData(300, 600)]
    public void The_last_node_gets_as_long_again_as_the_others_and_at_least_the_grace(int second, int due)
    {
        Round(0, 0, 1, 2);
        _wait.Answer(0, At(1));
        _wait.Answer(1, At(second));

        Assert.Equal((Wait, GoOn), (_wait.Decide(At(due - 1)), _wait.Decide(At(due))));
        Assert.Equal([2], _wait.Awaited);
    }

    [Fact]
    public void An_overdue_node_is_waited_for_until_its_allowance_is_used_up()
    {
        _allowance = At(1000);
        Round(0, 0, 1, 2);
        _wait.Answer(0, At(1));
        Assert.Equal(At(0), _wait.Overdue(1, At(300)));
        _wait.Answer(1, At(300));

        Assert.Equal((At(0), At(150)), (_wait.Overdue(2, At(600)), _wait.Overdue(2, At(750))));
        Assert.Equal(At(1600), _wait.NextDecision(At(600)));
        Assert.Equal((Wait, GoOn), (_wait.Decide(At(1599)), _wait.Decide(At(1600))));
    }

    [Fact]
    public void A_recalled_node_does_not_take_the_place_of_one_that_is_briefly_late()
    {
        _allowance = At(1000);
        _wait.StartWithout(source => source == 2);
        Round(0, 0, 1);
        _wait.Answer(0, At(1));

        Assert.Equal(Recall, _wait.Decide(At(26)));
        _wait.Ask(2, At(26), allowance: default);
        _wait.Answer(2, At(30));
        Assert.Equal(Wait, _wait.Decide(At(500)));
    }

    [Fact]
    public void Slow_nodes_are_waited_for_while_the_others_are_too_few()
    {
        Round(0, 0, 1, 2);
        _wait.Answer(0, At(1));

        Assert.Equal(Wait, _wait.Decide(At(4000)));
    }

    [Fact]
    public void A_node_that_is_asked_alone_is_measured_by_the_earlier_pages_of_the_others()
    {
        Round(0, 0, 1, 2);
        foreach (var (source, at) in new[] { (0, 1), (1, 300), (2, 310) })
            _wait.Answer(source, At(at));

        Round(1000, 2);

        Assert.Equal((Wait, GoOn), (_wait.Decide(At(1599)), _wait.Decide(At(1600))));
    }

    [Fact]
    public void A_node_that_was_left_behind_is_recalled_when_another_fails()
    {
        Assert.Equal([2], _wait.StartWithout(source => source == 2));
        Round(0, 0, 1);
        _wait.Answer(0, At(1));
        _wait.Fail(1);

        Assert.Equal(Recall, _wait.Decide(At(2)));
        _wait.Ask(2, At(2), allowance: default);
        Assert.Equal(Wait, _wait.Decide(At(4000)));
        _wait.Answer(2, At(4001));
        Assert.Equal((GoOn, 2), (_wait.Decide(At(4001)), _wait.Merged));
    }

    [Fact]
    public void A_node_is_recalled_when_another_is_slow_and_gets_no_grace_if_that_one_answers_first()
    {
        _wait.StartWithout(source => source == 2);
        Round(0, 0, 1);
        _wait.Answer(0, At(1));

        Assert.Equal((Wait, Recall), (_wait.Decide(At(25)), _wait.Decide(At(26))));
        _wait.Ask(2, At(26), allowance: default);
        _wait.Answer(1, At(300));
        Assert.Equal(GoOn, _wait.Decide(At(300)));
    }

    [Fact]
    public void A_range_starts_with_all_nodes_if_too_many_were_slow() =>
        Assert.Empty(_wait.StartWithout(source => source > 0));

    [Fact]
    public void Without_a_grace_no_node_is_left_behind()
    {
        var wait = WithGrace(null);
        Assert.Empty(wait.StartWithout(source => source == 2));
        wait.Ask(2, At(0), allowance: default);

        Assert.Equal(Wait, wait.Decide(At(4000)));
    }

    private static PageWait WithGrace(TimeSpan? grace) =>
        new(sources: 3, grace, counts => Enumerable.Range(0, 3).Count(counts) >= 2);

    private static TimeSpan At(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    private void Round(int at, params int[] asked)
    {
        _wait.BeginRound(At(at));
        foreach (var source in asked)
            _wait.Ask(source, At(at), _allowance);
    }
}
