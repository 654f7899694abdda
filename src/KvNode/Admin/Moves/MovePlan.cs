namespace KvNode.Admin.Moves;

/// <summary>The data that has to move between two placements.</summary>
/// <param name="MoveRate">Bytes a second that each node may fetch.</param>
internal sealed record MovePlan(IReadOnlyList<NodeShare> Nodes, int CopiesBefore, int CopiesAfter, long MoveRate)
{
    /// <summary>Nodes fetch side by side, so the one that gains most decides.</summary>
    public double LeastSeconds => (double)Nodes.Max(node => node.GainsBytes) / MoveRate;

    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <param name="copies">The number of copies of each key, in a placement that does not hold that number.</param>
    /// <param name="sizes">The bytes of each partition.</param>
    public static MovePlan Between(HashRing before, HashRing after, int copies, long[] sizes, long moveRate)
    {
        return new MovePlan(
            [.. before.Members.Union(after.Members).Select(ShareOf)],
            Owners(before, 0).Count, Owners(after, 0).Count, moveRate);

        NodeShare ShareOf(RingMember node)
        {
            var (had, has) = (Owned(before, node), Owned(after, node));
            var (gains, sheds) = (has.Except(had).ToArray(), had.Except(has).ToArray());
            return new NodeShare(node.Address, had.Length, gains.Length, SizeOf(gains), sheds.Length, SizeOf(sheds));
        }

        int[] Owned(HashRing ring, RingMember node) =>
            [.. Enumerable.Range(0, Key.Partitions).Where(partition => Owners(ring, partition).Contains(node))];

        PreferenceList Owners(HashRing ring, int partition) => ring.Owners(partition, ring.Copies ?? copies);

        long SizeOf(int[] partitions) => partitions.Sum(partition => sizes[partition]);
    }

    /// <summary>Whether a move is under way, or waits for a joining node's zone.</summary>
    public static bool IsPending(RingState ring) =>
        RingMove.Advance(ring).Version != ring.Version || RingZones.Waiting(ring).Length > 0;
}

/// <summary>What a move does to one node. Counts are partitions; bytes are keys and values.</summary>
/// <param name="Before">The partitions that it owns before the move.</param>
internal sealed record NodeShare(string Node, int Before, int Gains, long GainsBytes, int Sheds, long ShedsBytes)
{
    public int After => Before + Gains - Sheds;
}
