namespace KvSimulation.Plans;

/// <summary>The plan cannot know who will be a member, so it names nodes by their place among those that fit.</summary>
/// <param name="Whom">Picks the node that the step is about.</param>
/// <param name="Through">Picks the member that gets the command.</param>
internal sealed record MemberChange(MemberStep Step, int Whom, int Through) : Fault(KindOf(Step))
{
    /// <summary>A multiple of every number of nodes to pick from.</summary>
    public const int Picks = 420;

    /// <summary>The machine that it aims at; null = any that fits.</summary>
    public int? Target { get; init; }

    /// <summary>How long a move or a single loss waits if it is not possible at its time.</summary>
    public TimeSpan Patience { get; init; }

    public string Name => Step.ToString().ToLowerInvariant();

    public override string ToString() => Target is null ? $"{Name} if possible" : $"{Name} n{Target} if possible";

    public bool MayHit(int machine) => Target is null || Target == machine;

    public static FaultKinds KindOf(MemberStep step) => step switch
    {
        < MemberStep.Remove => FaultKinds.Move,
        < MemberStep.ReplaceDisks => FaultKinds.Loss,
        MemberStep.ReplaceDisks => FaultKinds.NewDisks,
        MemberStep.RollBack => FaultKinds.Rollback,
        < MemberStep.Misconfigure => FaultKinds.Folder,
        < MemberStep.LoseMajority => FaultKinds.Copies,
        < MemberStep.Relocate => FaultKinds.Disaster,
        MemberStep.Relocate => FaultKinds.Relocation,
        _ => FaultKinds.Zones,
    };
}
