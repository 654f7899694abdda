namespace KvSimulation.Invariants;

/// <summary>Decides whether some answers to one coordinator are enough for a partition.</summary>
/// <param name="configured">
/// Each <c>default-from</c> that a node has started with, which counts until the ring holds a number of copies. Null if
/// every request has had its own number.
/// </param>
internal sealed class Quorums(IReadOnlyCollection<int>? configured)
{
    /// <summary>Whether a majority of the owners has answered one coordinator, within one era.</summary>
    /// <param name="from">The number of copies that the request has named.</param>
    public bool IsMajority(IEnumerable<Source> answers, int partition, int from) =>
        InOneEra(answers, (placement, nodes) => HasMajority(placement, nodes, partition, from));

    /// <summary>The same, and during a catch-up the answers also overlap each majority of the former owners.</summary>
    public bool IsQuorum(IEnumerable<Source> answers, int partition, int from) =>
        InOneEra(answers, (placement, nodes) => HasQuorum(placement, nodes, partition, from));

    /// <summary>Whether a majority of the owners has answered, to whomever and in whichever eras.</summary>
    public bool IsMajorityToAnybody(IReadOnlyCollection<Source> answers, int partition, int from) =>
        answers.Select(answer => answer.Node).ToHashSet() is var nodes
        && answers.Select(answer => answer.Placement).OfType<Placement>().Distinct()
            .Any(placement => HasMajority(placement, nodes, partition, from));

    /// <summary>A ballot needs a majority of the owners, and during a catch-up also of the former owners.</summary>
    public static bool IsOfBallot(IEnumerable<Source> answers, int partition) => InOneEra(answers, (placement, nodes) =>
    {
        return placement.Copies is { } copies && Suffice(placement.Owners(partition, copies))
            && (!placement.IsCatchingUp || Suffice(placement.FormerOwners(partition, placement.FormerCopies!.Value)));

        bool Suffice(string[] owners)
        {
            var majority = (owners.Length / 2) + 1;
            var needed = placement.IsCatchingUp ? OfLiving(placement, owners, majority) : majority;
            return owners.Count(nodes.Contains) >= needed;
        }
    });

    /// <inheritdoc cref="IsQuorum"/>
    public bool HasQuorum(Placement placement, IReadOnlySet<string> nodes, int partition, int from) =>
        HasMajority(placement, nodes, partition, from)
        && (!placement.IsCatchingUp || Numbers(placement.FormerCopies, from)
            .Select(copies => placement.FormerOwners(partition, copies))
            .Any(owners => owners.Count(nodes.Contains) >= OfLiving(placement, owners, (owners.Length + 1) / 2)));

    /// <summary>The partition's owners, for each number of copies that a request may have had.</summary>
    public IEnumerable<string[]> Owners(Placement placement, int partition, int from) =>
        Numbers(placement.Copies, from).Select(copies => placement.Owners(partition, copies));

    /// <summary>A move goes on without the dead, so it needs no more answers than there are living owners.</summary>
    public static int OfLiving(Placement placement, string[] owners, int needed) =>
        Math.Min(needed, owners.Count(owner => !placement.IsDead(owner)));

    /// <param name="suffice">Gets a placement, and the nodes that have answered one coordinator in its era.</param>
    public static bool InOneEra(IEnumerable<Source> answers, Func<Placement, IReadOnlySet<string>, bool> suffice) =>
        answers.Where(answer => answer.Asker is not null).GroupBy(answer => (answer.Asker, answer.Placement!.Era))
            .Any(era => era.Select(answer => answer.Node).ToHashSet() is var nodes
                && era.Select(answer => answer.Placement!).Distinct().Any(placement => suffice(placement, nodes)));

    private bool HasMajority(Placement placement, IReadOnlySet<string> nodes, int partition, int from) =>
        Owners(placement, partition, from).Any(owners => 2 * owners.Count(nodes.Contains) > owners.Length);

    private IEnumerable<int> Numbers(int? ofRing, int from) =>
        (configured is null ? [] : ofRing is { } copies ? [copies] : configured).Append(from).Distinct();
}
