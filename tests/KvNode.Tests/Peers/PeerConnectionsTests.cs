using KvNode.Peers;

namespace KvNode.Tests.Peers;

public sealed class PeerConnectionsTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(6);

    private readonly ManualTime _time = new();
    private readonly PeerConnections _connections;
    private readonly Peer _peer;

    public PeerConnectionsTests()
    {
        _peer = new Peer(HashRing.Of(Stage.First).Find("b:1")!, Stage.Health, _time, _ => ActorRefs.Nobody);
        _connections = new PeerConnections(Patience, _time);
    }

    [Fact]
    public void A_silent_peer_is_redialled_after_each_timeout()
    {
        Assert.Equal([7, 14], StaleAt(seconds: 20));
    }

    [Fact]
    public void A_peer_that_answers_keeps_its_connection() =>
        Assert.Empty(StaleAt(seconds: 20, _ => _peer.RecordProbe()));

    [Fact]
    public void A_peer_is_not_redialled_while_remoting_reconnects() =>
        Assert.Empty(StaleAt(seconds: 20, second =>
        {
            if (second % 5 == 0)
                _connections.Changed(_peer);
        }));

    [Fact]
    public void A_pause_of_this_node_restarts_the_wait_for_its_peers()
    {
        Assert.Empty(StaleAt(seconds: 5));
        _time.Milliseconds += 60_000;
        Assert.Equal([7], StaleAt(seconds: 10));
    }

    /// <summary>Polls once a second.</summary>
    private List<int> StaleAt(int seconds, Action<int>? happen = null)
    {
        var stale = new List<int>();
        for (var second = 0; second < seconds; second++)
        {
            happen?.Invoke(second);
            _connections.BeginPoll();
            if (_connections.TryBeginRedial(_peer))
                stale.Add(second);
            _time.Milliseconds += 1_000;
        }

        return stale;
    }
}
