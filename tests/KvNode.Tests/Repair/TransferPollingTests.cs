using KvMessages.Repair;
using KvNode.Repair.Moves;

namespace KvNode.Tests.Repair;

public sealed class TransferPollingTests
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
            var (attempts, asks) = Wait(new TransferPolling(ring, self), busy);
            Assert.InRange((attempts * (nodes - 1)) + asks, Polls, 3 * Polls);
            answers += attempts + asks;
        }

        Assert.InRange(answers, 2 * Polls, 5 * Polls);
    }

    [Fact]
    public void A_ring_of_three_tries_at_every_poll()
    {
        var ring = RingOf(3);

        Assert.Equal((Polls, 0), Wait(new TransferPolling(ring, ring.Members[0]), ring.Members[2]));
    }

    [Fact]
    public void A_watcher_tries_again_as_soon_as_the_busy_node_has_finished()
    {
        var ring = RingOf(9);
        var polling = new TransferPolling(ring, ring.Members[0]);

        polling.AfterFinishing([ring.Members[8]]);

        Assert.Equal(ring.Members[8], polling.Holdout(_ => true));
        Assert.False(polling.IsReady(Answer(hasMoved: false)));
        Assert.True(polling.IsReady(Answer(hasMoved: true)));
    }

    [Fact]
    public void Any_node_tries_again_as_soon_as_one_of_the_absent_nodes_answers()
    {
        var ring = RingOf(9);
        var polling = new TransferPolling(ring, ring.Members[5]);

        polling.AfterFailure([ring.Members[0], ring.Members[1]], done: 0);

        Assert.True(polling.SkipsPoll());
        Assert.Null(polling.Holdout(_ => false));
        Assert.Equal(ring.Members[1], polling.Holdout(node => node == ring.Members[1]));
        Assert.True(polling.IsReady(Answer(hasMoved: false)));
    }

    [Fact]
    public void An_attempt_that_got_work_done_is_repeated_at_the_next_poll()
    {
        var ring = RingOf(9);
        var polling = new TransferPolling(ring, ring.Members[0]);

        polling.AfterFailure([], done: 1);
        Assert.False(polling.SkipsPoll());

        polling.BeginAttempt();
        polling.AfterFailure([], done: 1);
        Assert.True(polling.SkipsPoll());
    }

    private static HashRing RingOf(int nodes) => HashRing.Of(Enumerable.Range(0, nodes).Select(i => $"n{i}:1"));

    private static Roots Answer(bool hasMoved) => new([], 3, Version.None, hasMoved);

    private static (int Attempts, int Asks) Wait(TransferPolling polling, RingMember busy)
    {
        var (attempts, asks) = (0, 0);
        for (var poll = 0; poll < Polls; poll++)
        {
            if (polling.SkipsPoll())
            {
                asks += polling.Holdout(_ => true) is null ? 0 : 1;
                continue;
            }

            attempts++;
            polling.BeginAttempt();
            polling.AfterFinishing([busy]);
        }

        return (attempts, asks);
    }
}
