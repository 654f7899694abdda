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

/// <summary>The link between two nodes loses everything as soon as the sender writes the key to its replicas.</summary>
internal sealed record LostWrite(int Sender, int Receiver, string Key, TimeSpan Patience)
    : Ambush(FaultKinds.Network, Patience)
{
    public override string ToString() => $"the next write of {Key} from n{Sender} to n{Receiver} is lost";
}

/// <summary>Strikes the next node whose flushed state has events that its journal has not synced.</summary>
internal sealed record PowerLossAfterFlush(TimeSpan Patience) : Ambush(FaultKinds.Power, Patience)
{
    public override string ToString() => "power loss after the next flush";
}

/// <summary>Strikes the next node that has just recorded the end of its refill.</summary>
internal sealed record PowerLossAfterRefill(TimeSpan Patience) : Ambush(FaultKinds.Power, Patience)
{
    public override string ToString() => "power loss after the next refill";
}
