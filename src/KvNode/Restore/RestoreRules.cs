namespace KvNode.Restore;

/// <summary>
/// Judges the backups that a new ring is founded from. Each acknowledged write is in the backups of a majority of its
/// former owners, so the backups of any such majority have it.
/// </summary>
internal static class RestoreRules
{
    /// <summary>
    /// Whether the node is a first member on its first data folder. Any other node gets its data by a refill or a move.
    /// </summary>
    public static bool IsFounding(RingState ring, string address) =>
        ring.Find(address) is { HasLostData: false, IsDead: false } node && node.Ordinal < ring.Founders;

    /// <summary>Whether a node may count in quorums with nothing but its own backup.</summary>
    /// <param name="backup">Null = the node was started empty.</param>
    /// <param name="copies">Of each key in the new ring.</param>
    public static bool Suffices(RestoredBackup? backup, HashRing ring, RingMember self, int copies) => backup switch
    {
        null => false,
        // Nothing is known of the former ring, and even on the same address the node may own other partitions now.
        // But a majority of three backups meets any two copies of a key.
        { Share: null } => ring.Members.Length <= Math.Min(copies, 3),
        // The last writes before the backup went to other owners.
        { Share.NewMembers: not null } => false,
        // A new ring has no zones until all have merged. Even where it has the same owners, their order differs.
        { Share.Places: not null } => false,
        // Only the same preference lists make new quorums overlap the former ones, whatever their "from".
        { Share: var share } => backup.Node == self.Address
            && share.Members.ToHashSet().SetEquals(ring.Members.Select(node => node.Address))
            && share.Partitions.ToHashSet().SetEquals(RingShares.OwnedBy(self, ring, copies)),
    };

    /// <summary>Why the backups must never be merged; null if they are of one ring, as far as they say.</summary>
    /// <param name="backups">Each with the address of the node that was restored from it.</param>
    public static string? WhyForeign(IEnumerable<(string Holder, RestoredBackup Backup)> backups)
    {
        var rings = backups.Where(one => one.Backup.Ring != 0).OrderBy(one => one.Holder, StringComparer.Ordinal)
            .GroupBy(one => one.Backup.Ring, one => one.Holder)
            .Select(ring => $"ring {ring.Key:x16} (restored on {string.Join(", ", ring)})").ToList();
        return rings.Count > 1 ? $"the backups are of {rings.Count} different rings: {string.Join(", ", rings)}" : null;
    }

    /// <summary>
    /// Why a merge may bring deleted keys back: the older backup holds them, and the newer one has dropped their
    /// tombstones. Null if it cannot.
    /// </summary>
    /// <param name="grace">Null = tombstones stay.</param>
    public static string? WhyTooFarApart(RestoredBackup[] backups, TimeSpan? grace) =>
        CompareTimes(backups, grace) ?? CompareWatermarks(backups);

    /// <param name="backups">Those of all nodes of the new ring, all of one ring. Several of a node count once.</param>
    /// <returns>Null if no acknowledged write can be missing, or if no backup describes its ring.</returns>
    public static RestoreLoss? LossOf(RestoredBackup[] backups)
    {
        BackupShare[] shares = [.. backups.Select(backup => backup.Share).OfType<BackupShare>()];
        if (shares.Length == 0)
            return null;
        string[] absent =
            [.. shares.SelectMany(NodesOf).Except(backups.Select(backup => backup.Node)).Order(StringComparer.Ordinal)];
        // No backup says where the writes since the switch of a move have gone.
        var isUnknown = absent.Length > 0 && shares.Any(share => share.NewMembers is not null);
        var lost = isUnknown ? [.. Enumerable.Range(0, Key.Partitions)] : WithoutMajority(backups, shares);
        return lost.Length > 0 ? new RestoreLoss(lost.Length, absent) { Closed = lost.ToHashSet() } : null;
    }

    /// <summary>The only check for backups without watermarks.</summary>
    private static string? CompareTimes(RestoredBackup[] backups, TimeSpan? grace)
    {
        RestoredBackup[] dated = [.. backups.Where(backup => backup.Time > 0).OrderBy(backup => backup.Time)];
        return dated is [var oldest, .., var newest] && newest.Time - oldest.Time > grace?.TotalMilliseconds
            ? $"the backups of {oldest.Node} ({Date(oldest.Time)}) and {newest.Node} ({Date(newest.Time)}) are "
                + "further apart than kv.tombstones.gc-grace, so keys that were deleted between them may return"
            : null;
    }

    private static string? CompareWatermarks(RestoredBackup[] backups)
    {
        var marked = Array.FindAll(backups, backup => backup.Watermarks is not null);
        var reasons =
            from stale in marked
            from other in marked
            where (stale.Node, stale.Time) != (other.Node, other.Time)
            let partitions = stale.Watermarks!.Behind(other.Watermarks!)
            where partitions.Length > 0
            select $"the backup of {stale.Node} is out of date in {partitions.Length} of {Key.Partitions} partitions, "
                + "as when a node is backed up during a refill or just after a long absence. It may hold deleted keys "
                + $"whose tombstones are gone from the backup of {other.Node}, so those keys may return";
        return reasons.FirstOrDefault();
    }

    private static string Date(long time) => $"{DateTimeOffset.FromUnixTimeMilliseconds(time):u}";

    private static IEnumerable<string> NodesOf(BackupShare share) => share.Members.Concat(share.NewMembers ?? []);

    private static int[] WithoutMajority(RestoredBackup[] backups, BackupShare[] shares)
    {
        var widest = shares.MaxBy(share => share.Owners)!;
        var placement = backups.Length > shares.Length ? widest.Placement() : null;
        var covered = backups.GroupBy(backup => backup.Node)
            .SelectMany(ofNode => ofNode.SelectMany(PartitionsOf).Distinct())
            .CountBy(partition => partition).Where(count => count.Value >= Quorum.Majority(widest.Owners).Ack);
        return [.. Enumerable.Range(0, Key.Partitions).Except(covered.Select(count => count.Key))];

        // A backup that does not describe its ring is taken to have all that its node owned.
        IEnumerable<int> PartitionsOf(RestoredBackup backup) => backup.Share?.Partitions
            ?? (placement!.Find(backup.Node) is { } node ? RingShares.OwnedBy(node, placement, widest.Copies) : []);
    }
}

/// <summary>The partitions for which the restored backups are no majority of the former owners.</summary>
/// <param name="Missing">The former members without a restored backup.</param>
internal sealed record RestoreLoss(int Partitions, IReadOnlyList<string> Missing)
{
    /// <summary>
    /// Those partitions, which are not served until the loss is accepted. A record of an earlier release has none: its
    /// ring has been serving them.
    /// </summary>
    public IReadOnlyCollection<int> Closed { get; init; } = [];

    public override string ToString() =>
        $"{Partitions} of {Key.Partitions} partitions may lack acknowledged writes, because the ring was restored "
        + (Missing.Count > 0
            ? $"without a backup of {string.Join(", ", Missing)}"
            : "from backups that were taken during a refill, a move or a restore");
}
