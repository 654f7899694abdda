namespace KvNode.Ranges;

/// <summary>
/// Checks that a cluster range sees every write that a quorum has acknowledged: the scanned nodes must include enough
/// replicas of each partition.
/// </summary>
/// <param name="Partition">A partition with too few scanned replicas.</param>
/// <param name="Scanned">How many of its replicas are scanned.</param>
internal readonly record struct RangeCoverage(int Partition, int Scanned)
{
    /// <returns>Null when every partition has enough.</returns>
    public static RangeCoverage? Lacking(HashRing ring, Quorum quorum, Func<RingMember, bool> isScanned) =>
        Lacking(ring, _ => [quorum], isScanned);

    /// <param name="needed">The quorums that a partition needs.</param>
    public static RangeCoverage? Lacking(HashRing ring, Func<int, Quorum[]> needed, Func<RingMember, bool> isScanned)
    {
        for (var partition = 0; partition < Key.Partitions; partition++)
        {
            foreach (var quorum in needed(partition))
            {
                var scanned = 0;
                foreach (var replica in ring.Owners(partition, quorum.From).AsSpan())
                    scanned += isScanned(replica) ? 1 : 0;
                if (scanned < quorum.Ack)
                    return new RangeCoverage(partition, scanned);
            }
        }

        return null;
    }
}
