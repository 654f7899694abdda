using Akka.Actor;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Tests.Requests;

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
    public void A_peer_that_answers_nothing_over_one_connection_needs_a_new_one_each_time_that_patience_ends()
    {
        Assert.Equal([7, 14], StaleAt(seconds: 20));
    }

    [Fact]
    public void A_peer_that_answers_keeps_its_connection() =>
        Assert.Empty(StaleAt(seconds: 20, _ => _peer.RecordProbe()));

    [Fact]
    public void While_remoting_makes_connections_by_itself_nothing_is_to_be_done() =>
        Assert.Empty(StaleAt(seconds: 20, second =>
        {
            if (second % 5 == 0)
                _connections.Changed(_peer);
        }));

    [Fact]
    public void A_node_that_was_stopped_gives_its_peers_their_time_again()
    {
        Assert.Empty(StaleAt(seconds: 5));
        _time.Milliseconds += 60_000;
        Assert.Equal([7], StaleAt(seconds: 10));
    }

    /// <summary>Looks once a second.</summary>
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
