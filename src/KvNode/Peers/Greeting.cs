using Akka.Event;
using KvNode.Lifecycle;

namespace KvNode.Peers;

/// <summary>Decides when a starting node has waited long enough for its peers.</summary>
/// <remarks>
/// A peer answers only over a connection of its own. After this node's address has changed, the peer accepts this
/// node's connection but still dials the old address. It is not down, and a node that served without it would fail
/// requests in a healthy ring. So its <paramref name="helloTimeout"/> starts only when it has connected.
/// </remarks>
internal sealed class Greeting(
    NodeContext node, IReadOnlyList<Peer> peers, TimeSpan helloTimeout, ILoggingAdapter log, TaskCompletionSource done)
{
    /// <summary>How long Kubernetes' DNS usually caches an address.</summary>
    private static readonly TimeSpan StaleName = TimeSpan.FromSeconds(30);

    private readonly long _beganAt = node.Time.GetTimestamp();
    private readonly HashSet<Peer> _unheard = [.. peers];

    /// <summary>Peers that have neither been heard nor are known to be down.</summary>
    private readonly HashSet<Peer> _awaited = [.. peers];

    /// <summary>When each unheard peer was last seen to run without a connection to this node.</summary>
    private readonly Dictionary<Peer, TimeSpan> _oneWayAt = [];

    private bool _hasWarned;

    /// <summary>Covers the last dial of the old address, and the first of the new one.</summary>
    private TimeSpan Limit => StaleName + (2 * node.Remoting.LongestDial);

    public void Heard(Peer peer)
    {
        _unheard.Remove(peer);
        _oneWayAt.Remove(peer);
        StopAwaiting(peer);
    }

    public void StopAwaiting(Peer peer)
    {
        _awaited.Remove(peer);
        Check();
    }

    public void TimeOut()
    {
        _awaited.Clear();
        Check();
    }

    /// <summary>Call this at a steady pace too.</summary>
    public void Check()
    {
        if (done.Task.IsCompleted)
            return;
        var now = node.Time.GetElapsedTime(_beganAt);
        foreach (var peer in _unheard.Where(peer => node.Remoting.IsOneWay(peer.Member.Address)))
            _oneWayAt[peer] = now;
        if (_awaited.Count > 0)
            return;
        var late = _oneWayAt.Where(seen => now - seen.Value < helloTimeout).Select(seen => seen.Key).ToList();
        if (late.Count == 0 || now >= Limit)
        {
            done.SetResult();
        }
        else if (!_hasWarned && now >= helloTimeout)
        {
            _hasWarned = true;
            var names = string.Join(", ", late.Select(peer => peer.Member.Address));
            log.Warning(PeerEvents.AwaitingConnections, Limit.TotalSeconds, names, node.Remoting.Address);
        }
    }
}
