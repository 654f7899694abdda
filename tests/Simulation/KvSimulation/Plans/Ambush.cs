namespace KvSimulation.Plans;

/// <summary>A fault that waits until a node passes a step, and never happens if none does.</summary>
/// <param name="Step">One of the <see cref="CodeSteps"/>.</param>
/// <param name="Effect">What happens to each victim, whichever nodes it names.</param>
/// <param name="Patience">How long it waits.</param>
internal sealed record Ambush(string Step, Fault Effect, Victims Victims, TimeSpan Patience) : Fault(Effect.Kind)
{
    /// <summary>The only node whose passes count; null = any.</summary>
    public int? Passer { get; init; }

    /// <summary>The passes that it lets go by, or the first node to learn of a change would always be hit.</summary>
    public int Skips { get; init; }

    /// <summary>From the step to the fault. Without any, a node that is killed does nothing after the step.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The most victims.</summary>
    public int Count { get; init; } = 1;

    /// <summary>Picks among the nodes that fit. The plan cannot know which there will be.</summary>
    public int Pick { get; init; }

    /// <summary>What befalls one victim. A link's trouble befalls all its links.</summary>
    /// <param name="others">All other machines.</param>
    public IEnumerable<Fault> On(int victim, IReadOnlyList<int> others) => Effect switch
    {
        Crash => [new Crash(victim)],
        PowerLoss => [new PowerLoss([victim])],
        Pause => [new Pause(victim)],
        Stop => [new Stop(victim)],
        RingChange => [new RingChange(victim)],
        Lag lag => [lag with { Node = victim }],
        DiskTrouble disk => [disk with { Node = victim }],
        ActorFailure failure => [failure with { Node = victim }],
        Cut { Senders.Count: 1 } cut => [new Cut([victim], others, cut.BothWays)],
        Cut => [new Cut(others, [victim], BothWays: false)],
        BadLink link => others.Select(other => link with { One = victim, Other = other }),
        Congestion link => others.Select(other => link with { One = victim, Other = other }),
        MemberChange { Step: not (MemberStep.Join or MemberStep.Cancel) } change => [change with { Target = victim }],
        _ => [Effect],
    };

    public override string ToString() => $"{Number(Delay.TotalMilliseconds)} ms after pass {Skips + 1} of '{Step}', "
        + $"to {Count} of {Victims} (pick {Pick}): like {Effect}";
}

/// <summary>The nodes that an <see cref="Ambush"/> strikes.</summary>
internal enum Victims
{
    /// <summary>Those that its effect names.</summary>
    AsPlanned,

    /// <summary>The node that passes the step.</summary>
    Passer,

    /// <summary>Any other nodes, beginning with the one at the other end of the step's message.</summary>
    Others,

    /// <summary>A partition's owners before the move, beginning with those that lose it.</summary>
    FormerOwners,

    /// <summary>A partition's owners after the move, beginning with those that gain it.</summary>
    NewOwners,

    All,
}
