using KvNode.Repair.Exchange;

namespace KvNode.Repair.Moves;

/// <summary>Decides which partitions a node fetches or cleans up, and whom it needs for that.</summary>
internal static class TransferRules
{
    /// <summary>A compaction after a cleanup rewrites at most this many bytes for each one that was purged.</summary>
    private const int RewritesPerPurge = 10;

    /// <summary>What the node has to wait for before it works on the stage; null = nothing.</summary>
    public static string? WaitsFor(TransferStage stage, TreeRoots roots, RingMember self) => stage switch
    {
        // A refill can do with some of the owners, unless they may still lack what an absent node's backup holds.
        TransferStage.Refilling when RefillRules.IsConfirmed(roots, self) && roots.Restoring.Length == 0 => null,
        TransferStage.Copying when CanCopyAhead(roots, self) => null,
        _ when roots.Absence is { } absence => absence,
        TransferStage.Copying when Misconfigured(roots) is { } joiner =>
            $"{joiner} to restart with the members' kv.replication.default-from",
        // The cleanup would send them the entries that they are fetching.
        TransferStage.CleaningUp when roots.Restoring.Length > 0 =>
            $"{string.Join(", ", roots.Restoring.AsEnumerable())} to merge the backups",
        _ => null,
    };

    /// <summary>What the node waits for, after an attempt that has left some partitions.</summary>
    /// <param name="fault">The first failure of an exchange, if any.</param>
    public static string WhyUnfinished(TransferStage stage, TreeRoots roots, string? fault) => fault switch
    {
        null => roots.Absence ?? "an operator to run 'pbm kv accept-loss'",
        _ when stage == TransferStage.Restoring && roots.Answers.Any(answer => answer.Roots.Damaged.Count > 0) =>
            $"{fault}. If damaged rows keep the backups from being merged, run 'pbm kv accept-loss'",
        _ => fault,
    };

    /// <summary>Whether the stage has work for the node in this partition.</summary>
    public static bool Concerns(TransferStage stage, TreeRoots roots, RingMember self, int partition) => stage switch
    {
        TransferStage.Copying => Gains(roots, self, partition) || BringsRows(roots, self, partition),
        TransferStage.CatchingUp => roots.Owners(roots.Ring, partition).Contains(self),
        TransferStage.Restoring => roots.IsOwner(self, partition),
        TransferStage.CleaningUp => !roots.IsOwner(self, partition),
        _ => true,
    };

    public static Participant[] Participants(TransferStage stage, TreeRoots roots, RingMember self, int partition)
    {
        if (stage == TransferStage.CleaningUp)
        {
            return Array.FindAll(
                roots.Participants(partition, node => node == self ? Role.Cleanup : Role.Target),
                participant => participant.IsOwner || participant.Node == self);
        }

        var isTarget = stage == TransferStage.Copying ? Gains(roots, self, partition) : roots.IsOwner(self, partition);
        var own = isTarget ? Role.Target : Role.Stray;
        var participants = roots.Participants(partition, node => node == self ? own : Role.Source);
        return stage == TransferStage.CatchingUp
            ? WithoutNewOwners(participants, roots, self, partition)
            : participants;
    }

    /// <summary>Whether an exchange with these nodes ends the partition's stage. Any other is a salvage.</summary>
    public static bool Completes(
        TransferStage stage, TreeRoots roots, RingMember self, int partition, Participant[] participants) =>
        stage == TransferStage.Refilling
            ? RefillRules.CanRefill(roots, self, partition, participants)
                && !LossRules.NeedsConsent(roots, self, partition)
            : roots.Absence is null;

    /// <summary>Whether a cleanup must follow the exchange, even if the ring counts no further change.</summary>
    public static bool CallsForCleanup(TransferStage stage, HashRing ring, Participant[] participants) => stage switch
    {
        // A cancelled change of the number of copies is not counted.
        TransferStage.Copying => true,
        // The folder may be from before the last cleanup. In a restored ring, that cleanup followed no change.
        TransferStage.Refilling =>
            ring.State!.Changes > 0
                || participants.Any(each => each is { Role: Role.Stray, Summary.Root.Entries: > 0 }),
        _ => false,
    };

    /// <summary>
    /// Whether a cleanup ends with a compaction. Partitions are spread over all files, so it rewrites them all.
    /// The space of a smaller purge is left to the table's ordinary compactions.
    /// </summary>
    /// <param name="purged">The bytes that the cleanup is about to purge.</param>
    /// <param name="held">The bytes of all the node's entries, including those.</param>
    public static bool CallsForReclaim(long purged, long held) => purged > 0 && purged * RewritesPerPurge >= held;

    /// <summary>
    /// The nodes that are each worth one salvage. A move needs an intact owner, since any other copy may hold deleted
    /// values. A node in a refill serves nothing of the partition, and so takes whatever there is.
    /// </summary>
    public static IEnumerable<RingMember> SalvageSources(TransferStage stage, Participant[] participants) =>
        participants
            .Where(each => stage == TransferStage.Refilling || each is { IsOwner: true, Summary.IsWhole: true })
            .Select(each => each.Node);

    /// <summary>
    /// Only a node that every later stage waits for. A departing one could be gone before it has told anybody. A
    /// joining one could be cancelled, and bring its switch into the middle of another move.
    /// </summary>
    public static bool MayEndStage(HashRing ring, RingMember self) =>
        ring.Members.Contains(self) || ring.Members.All(ring.IsDead);

    /// <summary>A joining node whose number of copies would become that of a ring that does not hold one.</summary>
    public static RingMember? Misconfigured(TreeRoots roots)
    {
        if (roots.Ring.Copies is not null)
            return null;
        var known = roots.Answers.Where(answer => roots.Ring.Members.Contains(answer.Node))
            .Select(answer => answer.Roots.Copies).ToList();
        return roots.Answers.FirstOrDefault(answer => known.Count > 0 && !known.Contains(answer.Roots.Copies)).Node;
    }

    /// <summary>Estimates the bytes to fetch or to clean up.</summary>
    public static long Bytes(Participant[] participants, RingMember self) =>
        participants.First(each => each.Node == self) switch
        {
            { Role: Role.Cleanup } own => own.Summary.Root.Bytes,
            { Role: Role.Target } own => participants.Max(each => each.Summary.Root.Bytes) - own.Summary.Root.Bytes,
            _ => 0,
        };

    private static bool Gains(TreeRoots roots, RingMember self, int partition) =>
        !roots.IsOwner(self, partition) && roots.Owners(roots.Ring.Next!, partition).Contains(self);

    /// <summary>
    /// Whether a joining node has rows of the partition, as from a backup or an earlier membership. No repair has
    /// verified them, and ranges read all rows of a member. So the deleted keys among them must go before the switch.
    /// </summary>
    private static bool BringsRows(TreeRoots roots, RingMember self, int partition) =>
        !roots.Ring.Members.Contains(self) && Array.Exists(
            roots.Participants(partition, _ => Role.Source), each => each.Node == self && each.Summary.Root.Hash != 0);

    /// <summary>Until the ring holds the number of copies, an absent node's setting may change the owners.</summary>
    private static bool CanCopyAhead(TreeRoots roots, RingMember self) =>
        roots.Ring.Copies is not null && RefillRules.IsConfirmed(roots, self);

    /// <summary>
    /// Other new owners have only what they got from the former ones, less the hints still on their way, so their trees
    /// would differ for nothing. They are asked all the same if a former owner is dead or has lost its data.
    /// </summary>
    private static Participant[] WithoutNewOwners(
        Participant[] participants, TreeRoots roots, RingMember self, int partition)
    {
        var former = roots.Owners(roots.Ring.Former!, partition);
        return participants.Count(each => former.Contains(each.Node) && each.Summary.IsWhole) < former.Count
            ? participants
            : Array.FindAll(participants, each => each.Node == self || !each.IsOwner || former.Contains(each.Node));
    }
}
