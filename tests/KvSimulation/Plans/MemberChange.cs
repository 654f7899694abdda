namespace KvSimulation.Plans;

/// <summary>The plan cannot know who will be a member, so it names nodes by their place among those that fit.</summary>
/// <param name="Whom">Picks the node that the step is about.</param>
/// <param name="Through">Picks the member that gets the command.</param>
internal sealed record MemberChange(MemberStep Step, int Whom, int Through)
    : Fault(Step < MemberStep.Remove ? FaultKinds.Move : FaultKinds.Loss)
{
    public override string ToString() => $"{Step.ToString().ToLowerInvariant()} if possible";
}
