using KvMessages;

namespace KvNode.Ring;

/// <summary>So many members are absent that some partitions have no majority of their owners.</summary>
/// <param name="Partitions">How many have none.</param>
/// <param name="Explanation">What has happened, and the way back.</param>
internal sealed record Outage(int Partitions, string Explanation)
{
    /// <summary>No request with the default quorum can succeed.</summary>
    public bool IsTotal => Partitions == Key.Partitions;

    /// <param name="copies">Of each key.</param>
    /// <param name="isAbsent">Not asked about members that were declared dead: they must not be brought back.</param>
    /// <returns>Null while every partition has a majority.</returns>
    public static Outage? Of(HashRing ring, int copies, Func<RingMember, bool> isAbsent)
    {
        var absent = ring.Members.Where(member => !ring.IsDead(member) && isAbsent(member)).ToList();
        if (absent.Count == 0)
            return null;
        var ordinals = absent.Select(member => member.Ordinal).ToHashSet();
        var partitions = Enumerable.Range(0, Key.Partitions)
            .Count(partition => LacksMajority(ring.Owners(partition, copies), ordinals));
        if (partitions == 0)
            return null;
        return new Outage(
            partitions,
            $"{absent.Count} of the ring's {ring.Members.Length} members cannot be reached "
            + $"({string.Join(", ", absent.Select(member => member.Address))}), so {partitions} of {Key.Partitions} "
            + "partitions have no majority, and their requests fail. If those nodes are running, this one is cut off "
            + "or was paused: try another node. Otherwise bring them back with their data; in "
            + "Kubernetes, keep their claims, and raise replicas if it was lowered. A ring shrinks only by "
            + "'pbm kv leave' on a running node. Only if their data is gone for good, read 'When most copies are "
            + "lost' in docs/operate/troubleshoot.md first: giving them up can lose writes");
    }

    private static bool LacksMajority(PreferenceList owners, HashSet<int> absent)
    {
        var present = 0;
        foreach (var owner in owners.AsSpan())
            present += absent.Contains(owner.Ordinal) ? 0 : 1;
        return present < Quorum.Majority(owners.Count).Ack;
    }
}
