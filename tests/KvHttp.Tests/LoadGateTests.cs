using KvHttp.Load;

namespace KvHttp.Tests;

/// <summary>
/// Models a node that serves 1,000 requests per second in sequence, under open-loop load. Clients give up after two
/// seconds, but the node does not know that and still serves their requests.
/// </summary>
public sealed class LoadGateTests
{
    private const int PerMillisecond = 1;
    private const int MaxLimit = 8192;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    [Fact]
    public void At_three_times_its_capacity_the_node_keeps_serving_and_leaves_no_backlog()
    {
        var node = new Node(new LoadGate(MaxLimit, TimeSpan.FromMilliseconds(500)));

        Assert.Equal((8_000, 0), node.Run(seconds: 10, perSecond: 800));
        var (served, _) = node.Run(seconds: 30, perSecond: 3_000);
        Assert.InRange(served, 29_000, 30_500);
        Assert.InRange(node.Run(seconds: 2, perSecond: 800).Served, 1_500, 1_900);
        Assert.Equal((8_000, 0), node.Run(seconds: 10, perSecond: 800));
    }

    [Fact]
    public void Without_a_limit_the_node_works_for_clients_that_have_given_up()
    {
        var node = new Node(new LoadGate(MaxLimit, tooLong: null));

        node.Run(seconds: 10, perSecond: 3_000);
        Assert.Equal(0, node.Run(seconds: 20, perSecond: 3_000).Served);
    }

    [Fact]
    public void Requests_that_fail_immediately_do_not_hide_a_queue()
    {
        var gate = new LoadGate(MaxLimit, TimeSpan.FromMilliseconds(500));
        for (var request = 0; request < 200; request++)
            Assert.True(gate.TryEnter(TimeSpan.FromMilliseconds(request)));
        for (var request = 0; request < 100; request++)
        {
            gate.Leave(took: null);
            gate.Leave(TimeSpan.FromMilliseconds(700));
        }

        Assert.True(gate.TryEnter(TimeSpan.FromMilliseconds(500)));
        Assert.Equal(StandingQueue.MinLimit, gate.Limit);
    }

    private sealed class Node(LoadGate gate)
    {
        private readonly Queue<TimeSpan> _waiting = [];
        private TimeSpan _now;

        /// <returns>How many clients got their answer, and how many were turned away.</returns>
        public (int Served, int Refused) Run(int seconds, int perSecond)
        {
            var (served, refused, sent) = (0, 0, 0);
            for (var millisecond = 1; millisecond <= seconds * 1000; millisecond++)
            {
                _now += TimeSpan.FromMilliseconds(1);
                for (; sent < (long)perSecond * millisecond / 1000; sent++)
                {
                    if (gate.TryEnter(_now))
                        _waiting.Enqueue(_now);
                    else
                        refused++;
                }

                for (var answer = 0; answer < PerMillisecond && _waiting.TryDequeue(out var came); answer++)
                {
                    gate.Leave(_now - came);
                    served += _now - came < Patience ? 1 : 0;
                }
            }

            return (served, refused);
        }
    }
}
