using KvMessages.Admin;
using KvNode.Health;
using KvNode.Repair.Exchange;

namespace KvNode.Admin.Moves;

/// <summary>
/// Decides whether nodes may stop: every partition must keep a majority of intact owners without them, in a move under
/// both placements. Quorum requests then go on, and no acknowledged write depends on their disks.
/// </summary>
internal static class StopRules
{
    /// <param name="roots">The tree roots of all partitions.</param>
    /// <param name="addresses">Canonical. These nodes stop together.</param>
    /// <param name="cluster">A node that has a fault in its <see cref="RingVerdict"/> counts in no majority.</param>
    public static Verdict Judge(TreeRoots roots, IReadOnlyCollection<string> addresses, ClusterReport cluster)
    {
        var ring = roots.Ring;
        foreach (var address in addresses)
        {
            var name = addresses.Count == 1 ? "it" : address;
            if (!ring.State!.Nodes.Any(node => node.Address == address))
                return new Verdict($"{name} is not in the ring ({string.Join(", ", ring.Nodes)})", IsFinal: true);
            if (ring.State.Find(address) is { Status: RingStatus.Up, IsDead: false, Incarnation: 0 })
                return new($"this node has never heard from {name}, so it may hold the only copy of some writes");
        }

        if (roots.Restoring is [var merging, ..])
            return new Verdict($"the ring is being restored, and {merging} has yet to merge the backups");

        var health = RingVerdict.Of(cluster, stopping: addresses);
        var answers = roots.Answers.ToDictionary(answer => answer.Node, answer => answer.Roots.Partitions);
        var endangered = (
            from placement in new[] { ring, ring.Next, ring.Former }.OfType<HashRing>()
            from partition in Enumerable.Range(0, Key.Partitions)
            let owners = roots.Owners(placement, partition).AsSpan().ToArray()
            let others = Array.FindAll(owners, node => !addresses.Contains(node.Address))
            let faults = others.Select(node => FaultOf(node, partition)).OfType<string>().ToArray()
            let majority = Quorum.Majority(owners.Length).Ack
            where others.Length - faults.Length < majority
            select new Shortage(partition, owners.Length, owners.Length - others.Length, faults)).ToList();
        return endangered.Count == 0 ? new Verdict(Refusal: null) : Refuse(roots, endangered);

        string? FaultOf(RingMember node, int partition) =>
            ring.IsDead(node) ? $"{node} is dead, and its partitions have not been moved yet"
            : !answers.TryGetValue(node, out var copies) ? $"{node} does not answer"
            : !copies[partition].IsWhole ? $"{node} is being refilled"
            : cluster.ReportOf(node.Address) is null ? $"{node} has not reported its health in time"
            : health.WhyUnreliable(node.Address);
    }

    private static Verdict Refuse(TreeRoots roots, List<Shortage> endangered)
    {
        var reasons = endangered.SelectMany(one => one.Faults).Distinct().Order(StringComparer.Ordinal).ToList();
        var tooFew = endangered.Find(one => one.HasTooFewCopies);
        if (tooFew is not null)
        {
            reasons.Add(tooFew.Stopping > 1
                ? $"its nodes hold {tooFew.Stopping} of the {tooFew.Copies} copies of some keys"
                : $"a majority needs all copies of a key, since the ring keeps only {tooFew.Copies}");
        }

        var partitions = endangered.DistinctBy(one => one.Partition).Count();
        return new Verdict(
            $"{partitions} of {Key.Partitions} partitions would have no intact majority: {string.Join("; ", reasons)}"
            + (roots.Absence is { } absence ? $"; {absence}" : ""),
            IsFinal: tooFew is not null && !roots.Ring.IsMoving && roots.Answers.Count > 0);
    }

    /// <param name="Refusal">Why the nodes must not stop; null = they may.</param>
    /// <param name="IsFinal">Waiting does not help.</param>
    internal sealed record Verdict(string? Refusal, bool IsFinal = false);

    /// <param name="Stopping">How many of the copies are on the nodes that would stop.</param>
    private sealed record Shortage(int Partition, int Copies, int Stopping, string[] Faults)
    {
        /// <summary>Even if all other owners were intact, they would be no majority.</summary>
        public bool HasTooFewCopies => Copies - Stopping < Quorum.Majority(Copies).Ack;
    }
}
