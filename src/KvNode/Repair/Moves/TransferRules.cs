using KvMessages;
using KvNode.Repair.Exchange;
using KvNode.Ring;

namespace KvNode.Repair.Moves;

/// <summary>Decides which partitions a node fetches or sheds, and whom it needs for that.</summary>
internal static class TransferRules
{
    /// <summary>Whether the stage has work for the node in this partition.</summary>
    public static bool Concerns(TransferStage stage, Survey survey, RingMember self, int partition) => stage switch
    {
        TransferStage.Copying =>
            !survey.IsOwner(self, partition) && survey.Ring.Next!.Owners(partition, survey.Copies).Contains(self),
        TransferStage.CatchingUp => survey.Ring.Owners(partition, survey.Copies).Contains(self),
        TransferStage.Shedding => !survey.IsOwner(self, partition),
        _ => true,
    };

    public static Party[] Parties(TransferStage stage, Survey survey, RingMember self, int partition)
    {
        if (stage == TransferStage.Shedding)
        {
            return Array.FindAll(
                survey.Parties(partition, node => node == self ? Role.Shedder : Role.Target),
                party => party.IsOwner || party.Node == self);
        }

        var own = stage == TransferStage.Copying || survey.IsOwner(self, partition) ? Role.Target : Role.Stray;
        var parties = survey.Parties(partition, node => node == self ? own : Role.Source);
        return stage == TransferStage.CatchingUp ? WithoutNewOwners(parties, survey, self, partition) : parties;
    }

    /// <summary>
    /// Whether a member shares this node's ring. An emptied node may have got an old one from an outsider, and would
    /// take the partitions that it did not own there for refilled.
    /// </summary>
    public static bool IsConfirmed(Survey survey, RingMember self) =>
        survey.Answers.Any(answer => answer.Node == self)
        && survey.Answers.Any(answer => answer.Node != self && survey.Ring.Members.Contains(answer.Node));

    /// <summary>
    /// Whether the parties hold every write that a quorum with this node has acknowledged, whatever its <c>from</c>.
    /// If all other replicas are there, nothing better can be had.
    /// </summary>
    public static bool CanRefill(Survey survey, RingMember self, int partition, Party[] parties) =>
        new[] { survey.Ring, survey.Ring.Former }.OfType<HashRing>().All(placement =>
        {
            var (from, whole, isAnyAbsent, isReplica) = (0, 0, false, false);
            foreach (var node in placement.Owners(partition, survey.Copies).AsSpan())
            {
                var party = Array.Find(parties, one => one.Node == node);
                from++;
                isReplica |= node == self;
                isAnyAbsent |= party is null && !survey.Ring.IsDead(node);
                whole += party is { Summary.IsWhole: true } ? 1 : 0;
                if (isReplica && isAnyAbsent && whole <= from - Quorum.Majority(from).Ack)
                    return false;
            }

            return true;
        });

    /// <summary>
    /// Only a node that every later stage waits for. A departing one could be gone before it has told anybody. A
    /// joining one could be cancelled, and bring its switch into the middle of another move.
    /// </summary>
    public static bool MayEndStage(HashRing ring, RingMember self) =>
        ring.Members.Contains(self) || ring.Members.All(ring.IsDead);

    /// <summary>A joining node whose number of copies no member shares; it would change that of the ring.</summary>
    public static RingMember? Misconfigured(Survey survey)
    {
        var known = survey.Answers.Where(answer => survey.Ring.Members.Contains(answer.Node))
            .Select(answer => answer.Roots.Copies).ToList();
        return survey.Answers.FirstOrDefault(answer => known.Count > 0 && !known.Contains(answer.Roots.Copies)).Node;
    }

    /// <summary>How many partitions fill a batch together. Small ones then share their round trips.</summary>
    public static int AtOnce(TransferStage stage, IEnumerable<Party> parties, RepairSettings settings)
    {
        // The copy is done, so a partition lacks only the last writes.
        if (stage == TransferStage.CatchingUp)
            return settings.Batch;
        var batches = parties.Select(party => party.Summary.Root).Where(root => root.Entries > 0)
            .Select(root => Math.Max((double)root.Entries / settings.Batch, (double)root.Bytes / settings.BatchSize));
        return (int)Math.Ceiling(1 / batches.DefaultIfEmpty(1).Average());
    }

    /// <summary>Estimates the bytes to fetch or shed.</summary>
    public static long Bytes(Party[] parties, RingMember self) => parties.First(party => party.Node == self) switch
    {
        { Role: Role.Shedder } own => own.Summary.Root.Bytes,
        { Role: Role.Target } own => parties.Max(party => party.Summary.Root.Bytes) - own.Summary.Root.Bytes,
        _ => 0,
    };

    /// <summary>
    /// Other new owners have only what they got from the former ones, less the hints still on their way, so their trees
    /// would differ for nothing. They are asked all the same if a former owner is dead or has lost its data.
    /// </summary>
    private static Party[] WithoutNewOwners(Party[] parties, Survey survey, RingMember self, int partition)
    {
        var former = survey.Ring.Former!.Owners(partition, survey.Copies);
        return parties.Count(party => former.Contains(party.Node) && party.Summary.IsWhole) < former.Count
            ? parties
            : Array.FindAll(parties, party => party.Node == self || !party.IsOwner || former.Contains(party.Node));
    }
}
