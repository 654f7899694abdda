namespace KvNode.Telemetry;

/// <summary>A node's state in the ring, which reports and metrics call its place.</summary>
internal enum MemberState
{
    /// <summary>A state that a later release has added.</summary>
    Unknown,
    Joining,
    Cancelled,
    Arriving,
    Member,
    Leaving,
    Departing,
    Dead,
    Left,
}
