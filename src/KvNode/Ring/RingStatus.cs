namespace KvNode.Ring;

/// <summary>The status of a <see cref="RingNode"/>. It only moves forward, in this order.</summary>
public enum RingStatus
{
    /// <summary>The node copies its future share. It serves no requests, and stamps nothing.</summary>
    Joining,

    /// <summary>The node serves its share, and fetches what was written while it copied.</summary>
    Arriving,

    /// <summary>The node holds its share of the keys.</summary>
    Up,

    /// <summary>Others serve the node's share, and still fetch from it.</summary>
    Departing,

    /// <summary>The node has left the ring, for ever. Nobody else gets the ordinal.</summary>
    Removed,
}
