namespace KvNode.Peers;

/// <summary>Tells admission how long this node's requests are waiting for a quorum. Thread-safe.</summary>
internal sealed class QuorumWaits(PeerTable peers, TimeProvider time)
{
    /// <param name="key">Null = the worst case, a key whose replicas are the ring's slowest nodes.</param>
    /// <param name="quorum">Null = only this node is asked.</param>
    /// <returns><see cref="TimeSpan.MaxValue"/> if the quorum needs a node that is down.</returns>
    public TimeSpan Of(Key? key, Quorum? quorum, bool isWrite)
    {
        var now = time.GetTimestamp();
        var wait = quorum is { } needed ? WaitAt(now, key, needed, isWrite) : peers.Self.WaitAt(now, isWrite);
        return wait == long.MaxValue ? TimeSpan.MaxValue : time.GetElapsedTime(0, wait);
    }

    private long WaitAt(long now, Key? key, Quorum quorum, bool isWrite)
    {
        var ring = peers.Ring;
        var nodes = key is null ? ring.Members.AsSpan() : ring.Owners(key.Partition, quorum.From).AsSpan();
        Span<long> waits = stackalloc long[nodes.Length];
        for (var i = 0; i < nodes.Length; i++)
            waits[i] = peers[nodes[i]].WaitAt(now, isWrite);
        waits.Sort();
        // The ring may have shrunk since the quorum was checked.
        return waits[Math.Max(0, nodes.Length - 1 - (quorum.From - quorum.Ack))];
    }
}
