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

    public static Acceptors Of(HashRing ring, int partition, ReplicationSettings settings)
    {
        var owners = OwnersIn(ring);
        var present = (Enumerable.Range(0, owners.Length).ToArray(), Quorum.Majority(owners.Length).Ack);
        if (ring.Former is null)
            return new Acceptors(owners, present);
        var former = OwnersIn(ring.Former);
        RingMember[] all = [.. owners.Union(former)];
        // What only the dead had is lost, and the move goes on without them.
        var needed = Math.Min(Quorum.Majority(former.Length).Ack, former.Count(node => !ring.IsDead(node)));
        return new Acceptors(all, present, (Array.ConvertAll(former, node => Array.IndexOf(all, node)), needed));

        RingMember[] OwnersIn(HashRing placement) =>
            placement.Owners(partition, settings.ReplicasIn(placement)).AsSpan().ToArray();
    }

    /// <param name="counts">Is given a position in <see cref="Nodes"/>.</param>
    public bool IsMajority(Func<int, bool> counts) =>
        Array.TrueForAll(_groups, group => group.Positions.Count(counts) >= group.Needed);
}
