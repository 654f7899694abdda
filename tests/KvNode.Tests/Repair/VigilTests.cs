using KvMessages.Repair;
using KvNode.Repair.Moves;

namespace KvNode.Tests.Repair;

public sealed class VigilTests
{
    private const int Polls = 600;

    [Theory]
    [InlineData(3)]
    [InlineData(9)]
    [InlineData(100)]
    public void Neither_a_waiting_node_nor_the_busy_one_sends_more_in_a_larger_ring(int nodes)
    {
        var ring = RingOf(nodes);
        var (busy, answers) = (ring.Members[^1], 0);

        foreach (var self in ring.Members[..^1])
        {
            var (attempts, asks) = Wait(new Vigil(ring, self), busy);
            Assert.InRange((attempts * (nodes - 1)) + asks, Polls, 3 * Polls);
            answers += attempts + asks;
        }

        Assert.InRange(answers, 2 * Polls, 5 * Polls);
    }

    [Fact]
    public void A_ring_of_three_tries_at_every_poll()
    {
        var ring = RingOf(3);

        Assert.Equal((Polls, 0), Wait(new Vigil(ring, ring.Members[0]), ring.Members[2]));
    }

    [Fact]
    public void A_watcher_tries_again_as_soon_as_the_busy_node_has_finished()
    {
        var ring = RingOf(9);
        var vigil = new Vigil(ring, ring.Members[0]);

        vigil.AfterFinishing([ring.Members[8]]);

        Assert.Equal(ring.Members[8], vigil.Holdout(_ => true));
        Assert.Equal((false, true), (vigil.IsReady(Answer(hasMoved: false)), vigil.IsReady(Answer(hasMoved: true))));
    }

    [Fact]
    public void Any_node_tries_again_as_soon_as_one_of_the_absent_nodes_answers()
    {
        var ring = RingOf(9);
        var vigil = new Vigil(ring, ring.Members[5]);

        vigil.AfterFailure([ring.Members[0], ring.Members[1]], done: 0);

        Assert.True(vigil.SkipsPoll());
        Assert.Null(vigil.Holdout(_ => false));
        Assert.Equal(ring.Members[1], vigil.Holdout(node => node == ring.Members[1]));
        Assert.True(vigil.IsReady(Answer(hasMoved: false)));
    }

    [Fact]
    public void An_attempt_that_got_work_done_is_repeated_at_the_next_poll()
    {
        var ring = RingOf(9);
        var vigil = new Vigil(ring, ring.Members[0]);

        vigil.AfterFailure([], done: 1);
        Assert.False(vigil.SkipsPoll());

        vigil.BeginAttempt();
        vigil.AfterFailure([], done: 1);
        Assert.True(vigil.SkipsPoll());
    }

    private static HashRing RingOf(int nodes) => HashRing.Of(Enumerable.Range(0, nodes).Select(i => $"n{i}:1"));

    private static Roots Answer(bool hasMoved) => new([], 3, Version.None, hasMoved);

    private static (int Attempts, int Asks) Wait(Vigil vigil, RingMember busy)
    {
        var (attempts, asks) = (0, 0);
        for (var poll = 0; poll < Polls; poll++)
        {
            if (vigil.SkipsPoll())
            {
                asks += vigil.Holdout(_ => true) is null ? 0 : 1;
                continue;
            }

            attempts++;
            vigil.BeginAttempt();
            vigil.AfterFinishing([busy]);
        }

        return (attempts, asks);
    }
}
