namespace KvSimulation.Plans;

/// <summary>All machines of one zone fail together.</summary>
/// <param name="Pick">Picks the zone. The plan cannot know which there will be.</param>
internal sealed record ZoneOutage(OutageKind How, int Pick) : Fault(FaultKinds.Outage)
{
    /// <summary>It begins only when, after its time, a change of zones is at this stage; null = at once.</summary>
    public ZoneStage? Awaits { get; init; }

    public static ZoneOutage Draw(SimulationRandom chance) =>
        new((OutageKind)chance.Next(Enum.GetValues<OutageKind>().Length), chance.Next(MemberChange.Picks));

    /// <summary>What befalls one machine of the zone.</summary>
    /// <param name="others">The machines outside the zone.</param>
    public Fault Of(int node, IReadOnlyList<int> others) => How switch
    {
        OutageKind.Crash => new Crash(node),
        OutageKind.Power => new PowerLoss([node]),
        OutageKind.Pause => new Pause(node),
        OutageKind.Deaf => new Cut(others, [node], BothWays: false),
        _ => new Cut([node], others, BothWays: How == OutageKind.Partition),
    };

    public override string ToString() => $"zone outage: {How.ToString().ToLowerInvariant()}";
}

internal enum OutageKind
{
    Crash,
    Power,
    Pause,
    Partition,

    /// <summary>Nothing reaches the zone.</summary>
    Deaf,

    /// <summary>Nothing leaves the zone.</summary>
    Mute,
}

/// <summary>The stages of a move that changes a member's zone.</summary>
internal enum ZoneStage
{
    Copying,
    Switched,
}
