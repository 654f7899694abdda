namespace KvNode.Telemetry;

/// <summary>The names that reports and metrics have for a node's state in the ring.</summary>
internal static class MemberStates
{
    public const string Member = "member";
    public const string Dead = "dead";

    public static string Of(HashRing ring, string address) => ring.State is null ? Member : Of(ring.State, address);

    public static string Of(RingState ring, string address) => ring.Find(address) switch
    {
        null => "left",
        { IsDead: true } => Dead,
        { Status: RingStatus.Joining, IsWanted: true } => "joining",
        { Status: RingStatus.Joining } => "cancelled",
        { Status: RingStatus.Departing } => "departing",
        { IsWanted: false } => "leaving",
        { Status: RingStatus.Arriving } => "arriving",
        _ => Member,
    };
}
