namespace KvNode.Requests;

/// <summary>The replicas from before a switch that must be read, so that a request misses no earlier write.</summary>
internal static class FormerQuorums
{
    /// <summary>Whether the switch has left the request the same replicas, whose quorums still overlap.</summary>
    /// <param name="quorum">The request's quorum in the switched ring.</param>
    public static bool AreUnchanged(HashRing ring, int partition, Quorum quorum, ReplicationSettings settings) =>
        Of(ring, partition, quorum, settings) is [var former] && former == quorum
        && ring.Former!.Owners(partition, quorum.From).AsSpan()
            .SequenceEqual(ring.Owners(partition, quorum.From).AsSpan());

    /// <param name="quorum">The request's quorum in the switched ring.</param>
    /// <returns>Quorums of the former preference list, all of which are needed; the widest is last.</returns>
    public static Quorum[] Of(HashRing ring, int partition, Quorum quorum, ReplicationSettings settings)
    {
        var former = ring.Former!;
        var same = Over(Math.Min(quorum.From, former.Members.Length));
        // The default may have stood for more replicas than it does now, or for fewer.
        var before = settings.ReplicasIn(former);
        if (quorum.From != settings.ReplicasIn(ring) || before == same.From)
            return [same];
        return before > same.From ? [same, Over(before)] : [Over(before), same];

        Quorum Over(int from)
        {
            var ack = from != quorum.From && quorum.IsMajority ? Quorum.Majority(from).Ack : quorum.Ack;
            var alive = from;
            foreach (var node in former.Owners(partition, from).AsSpan())
                alive -= ring.IsDead(node) ? 1 : 0;
            return new Quorum(Math.Min(ack, alive), from);
        }
    }
}
