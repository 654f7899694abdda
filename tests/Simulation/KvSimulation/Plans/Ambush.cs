namespace KvSimulation.Plans;

/// <summary>A fault that waits for its moment, and never happens if that does not come.</summary>
/// <param name="Patience">How long it waits.</param>
internal abstract record Ambush(FaultKinds Kind, TimeSpan Patience) : Fault(Kind);

/// <summary>
/// Strikes the target of the next forward. A pause makes the forward late, and a bad link repeats it. A stop or a new
/// ring has it declined.
/// </summary>
internal sealed record FaultAtForward(FaultKinds Kind, TimeSpan Patience) : Ambush(Kind, Patience)
{
    public static IReadOnlyList<FaultKinds> Kinds { get; } =
        [FaultKinds.Pause, FaultKinds.Network, FaultKinds.Stop, FaultKinds.Ring];

    public override string ToString() => $"{Kind.ToString().ToLowerInvariant()} at the target of the next forward";
}

/// <summary>The node dies as soon as it has asked for promises, and so leaves them open.</summary>
internal sealed record CrashInBallot(int Node, TimeSpan Patience) : Ambush(FaultKinds.Crash, Patience)
{
    public override string ToString() => $"crash n{Node} in its next ballot";
}

/// <summary>Strikes the next node whose flushed state has events that its journal has not synced.</summary>
internal sealed record PowerLossAfterFlush(TimeSpan Patience) : Ambush(FaultKinds.Power, Patience)
{
    public override string ToString() => "power loss after the next flush";
}
