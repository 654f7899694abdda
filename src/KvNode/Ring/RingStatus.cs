namespace KvNode.Ring;

/// <summary>What has become of a <see cref="RingNode"/>. It only ever goes on to a later one.</summary>
public enum RingStatus
{
    /// <summary>Its node holds its share of the keys.</summary>
    Up,

    /// <summary>Its node has left the ring, for ever. Nobody else gets the ordinal.</summary>
    Removed,
}
