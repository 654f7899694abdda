namespace KvCluster.Tests.Health;

/// <summary>What is true of a ring of three with three copies, and so what all consumers must say.</summary>
/// <param name="Witness">A sound node.</param>
/// <param name="Struck">The nodes that have the fault, or had it.</param>
/// <param name="Condition">The condition of those nodes.</param>
/// <param name="Reasons">The codes that name those nodes, in alphabetical order.</param>
internal sealed record Situation(Node Witness, Node[] Struck, Condition Condition, Verdict Verdict, string[] Reasons)
{
    public string Status => Verdict.ToString().ToLowerInvariant();

    public int PartitionsWithoutMajority => Verdict == Verdict.Unavailable ? 256 : 0;

    /// <summary>The witness, and the struck nodes unless they have exited.</summary>
    public Node[] Answering => Condition == Condition.Exited ? [Witness] : [Witness, .. Struck];
}
