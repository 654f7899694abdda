namespace KvNode.Ring;

/// <summary>The status of a <see cref="RingNode"/>. It only moves forward, in this order.</summary>
public enum RingStatus
{
    /// <summary>Its node holds its share of the keys.</summary>
    Up,

    /// <summary>Its node has left the ring, for ever. Nobody else gets the ordinal.</summary>
    Removed,
}
