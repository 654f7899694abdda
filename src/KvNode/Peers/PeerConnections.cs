namespace KvNode.Peers;

/// <summary>
/// Finds peers that answer nothing although remoting has a connection to them. Remoting keeps a dead connection until
/// TCP gives up, which takes minutes; and after two dials race, it may write to one while the peer reads the other.
/// </summary>
/// <param name="timeout">Must be longer than a dial takes, so that a dial in progress is not cut off.</param>
internal sealed class PeerConnections(TimeSpan timeout, TimeProvider time)
{
    private readonly Dictionary<Peer, long> _changes = [];
    private long _polledAt = time.GetTimestamp();

    public TimeSpan RedialAfter => timeout;

    /// <summary>
    /// Call this at a steady pace, before checking the peers. If this process was paused, it could hear nobody, so the
    /// wait restarts for every peer.
    /// </summary>
    public void BeginPoll()
    {
        if (time.GetElapsedTime(_polledAt) > timeout / 2)
            _changes.Clear();
        _polledAt = time.GetTimestamp();
    }

    /// <summary>A connection with the peer was made, refused or closed.</summary>
    public void Changed(Peer peer) => _changes[peer] = time.GetTimestamp();

    /// <summary>
    /// True when the caller must redial the peer. That restarts the wait, which the first call begins.
    /// </summary>
    public bool TryBeginRedial(Peer peer)
    {
        if (!_changes.TryGetValue(peer, out var change))
            Changed(peer);
        else if (peer.Silence > timeout && time.GetElapsedTime(change) > timeout)
        {
            Changed(peer);
            return true;
        }

        return false;
    }
}
