namespace KvNode.Peers;

/// <summary>
/// Finds peers that answer nothing although remoting holds on to a connection with them. It keeps one until TCP gives
/// it up, which takes minutes; and after a race of two dials it may write to one while the peer reads from the other.
/// </summary>
/// <param name="patience">Longer than a dial takes: one that is under way is no such connection.</param>
internal sealed class PeerConnections(TimeSpan patience, TimeProvider time)
{
    private readonly Dictionary<Peer, long> _changes = [];
    private long _lookedAt = time.GetTimestamp();

    public TimeSpan RedialAfter => patience;

    /// <summary>
    /// To be called before peers are looked at, at a steady pace. A node that was stopped for a while has heard nobody:
    /// then all have their time again.
    /// </summary>
    public void BeginLook()
    {
        if (time.GetElapsedTime(_lookedAt) > patience / 2)
            _changes.Clear();
        _lookedAt = time.GetTimestamp();
    }

    /// <summary>A connection with the peer was made, refused or closed.</summary>
    public void Changed(Peer peer) => _changes[peer] = time.GetTimestamp();

    /// <summary>True: the peer needs a new connection. Then it has its time again.</summary>
    public bool IsStale(Peer peer)
    {
        if (!_changes.TryGetValue(peer, out var change))
            Changed(peer);
        else if (peer.Silence > patience && time.GetElapsedTime(change) > patience)
        {
            Changed(peer);
            return true;
        }

        return false;
    }
}
