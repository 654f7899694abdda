using System.Collections.Concurrent;

namespace KvNode.Peers;

/// <summary>
/// Keeps this node out of a peer's quorums until that peer has said what it remembers of this node. It may know that
/// the node's data was rolled back. Thread-safe.
/// </summary>
internal sealed class HeardAskers(PeerTable peers, IRollbackDetector detector)
{
    /// <summary>Spares each request the formatting of its sender's address.</summary>
    private readonly ConcurrentDictionary<Address, bool> _heard = [];

    public bool MustWait(Address asker)
    {
        if (_heard.ContainsKey(asker))
            return false;
        var node = $"{asker.Host}:{asker.Port}";
        if (!detector.HasHeard(node))
            return peers.FindOther(node) is not null;
        _heard[asker] = true;
        return false;
    }
}
