namespace KvNode.Telemetry;

/// <summary>Finds a node's state in the ring, and has the names that reports and metrics give it.</summary>
internal static class MemberStates
{
    public static MemberState Of(HashRing ring, string address) =>
        ring.State is null ? MemberState.Member : Of(ring.State, address);

    public static MemberState Of(RingState ring, string address) => ring.Find(address) switch
    {
        null => MemberState.Left,
        { IsDead: true } => MemberState.Dead,
        { Status: RingStatus.Joining, IsWanted: true } => MemberState.Joining,
        { Status: RingStatus.Joining } => MemberState.Cancelled,
        { Status: RingStatus.Departing } => MemberState.Departing,
        { IsWanted: false } => MemberState.Leaving,
        { Status: RingStatus.Arriving } => MemberState.Arriving,
        _ => MemberState.Member,
    };

    public static string NameOf(MemberState state) => state switch
    {
        MemberState.Joining => "joining",
        MemberState.Cancelled => "cancelled",
        MemberState.Arriving => "arriving",
        MemberState.Member => "member",
        MemberState.Leaving => "leaving",
        MemberState.Departing => "departing",
        MemberState.Dead => "dead",
        MemberState.Left => "left",
        _ => "unknown",
    };

    /// <summary>A node whose report names no place counts as a member.</summary>
    public static MemberState Parse(string? name) => name is null
        ? MemberState.Member
        : Enum.GetValues<MemberState>().FirstOrDefault(state => NameOf(state) == name, MemberState.Unknown);
}
