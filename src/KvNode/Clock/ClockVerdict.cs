namespace KvNode.Clock;

/// <summary>The result of comparing a node's clock with those of its peers.</summary>
internal enum ClockVerdict
{
    /// <summary>Every peer that answers is within the allowed drift.</summary>
    Agrees,

    /// <summary>Some peers differ, but no majority agrees against this node, so either side may be right.</summary>
    Differs,

    /// <summary>More than half of the ring's nodes agree with one another and not with this one.</summary>
    OddOneOut,
}
