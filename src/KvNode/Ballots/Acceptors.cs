using KvMessages;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Ballots;

/// <summary>
/// The replicas that a ballot asks: the key's owners and, while those catch up after a switch, the former ones too.
/// Every step then needs a majority of each, so that it overlaps with the ballots from before the switch.
/// </summary>
internal sealed class Acceptors
{
    private readonly RingMember[] _nodes;
    private readonly (int[] Positions, int Needed)[] _groups;

    private Acceptors(RingMember[] nodes, params (int[] Positions, int Needed)[] groups) =>
        (_nodes, _groups) = (nodes, groups);

    /// <summary>The owners come first, in the order of their preference list.</summary>
    public IReadOnlyList<RingMember> Nodes => _nodes;

    /// <summary>The ring's default quorum over the present owners.</summary>
    public Quorum Owners => Quorum.Majority(_groups[0].Positions.Length);

    /// <param name="isClosing">The ballot only lifts. A catch-up waits for it, and dead owners leave the ring only
    /// after that, so it does without them.</param>
    public static Acceptors Of(HashRing ring, int partition, ReplicationSettings settings, bool isClosing = false)
    {
        var owners = OwnersIn(ring);
        var needed = isClosing && ring.Former is not null ? NeededOfLiving(owners) : Quorum.Majority(owners.Length).Ack;
        var present = (Enumerable.Range(0, owners.Length).ToArray(), needed);
        if (ring.Former is null)
            return new Acceptors(owners, present);
        var former = OwnersIn(ring.Former);
        RingMember[] all = [.. owners.Union(former)];
        var positions = Array.ConvertAll(former, node => Array.IndexOf(all, node));
        return new Acceptors(all, present, (positions, NeededOfLiving(former)));

        // Entries that only dead nodes held are lost, and the move goes on without them.
        int NeededOfLiving(RingMember[] group) =>
            Math.Min(Quorum.Majority(group.Length).Ack, group.Count(node => !ring.IsDead(node)));

        RingMember[] OwnersIn(HashRing placement) =>
            placement.Owners(partition, settings.ReplicasIn(placement)).AsSpan().ToArray();
    }

    /// <param name="counts">Is given a position in <see cref="Nodes"/>.</param>
    public bool IsMajority(Func<int, bool> counts) =>
        Array.TrueForAll(_groups, group => group.Positions.Count(counts) >= group.Needed);
}
