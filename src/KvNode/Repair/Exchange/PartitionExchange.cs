using KvMessages.Repair;
using KvNode.Logging;

namespace KvNode.Repair.Exchange;

/// <summary>
/// Compares the copies of a partition from the root down, lists the parts that differ, and has the entries copied.
/// Afterwards each target holds, for every key, at least what any participant held when its root was read. Repairs,
/// refills and moves all use it, with different <see cref="Role"/>s. <see cref="ExchangeRules"/> and
/// <see cref="Narrowing"/> make the decisions.
/// </summary>
internal sealed class PartitionExchange(RepairContext repair, Caller caller, Throttle throttle)
{
    public static readonly int[] AllBuckets = [.. Enumerable.Range(0, EntryStamp.Buckets)];

    public EntryCopier Copier { get; } = new(repair, caller);

    /// <summary>How many overlapping runs share the limits of a batch.</summary>
    public int Overlap { get; init; } = 1;

    /// <param name="lacksOwner">See <see cref="ExchangeRules.LacksOwner"/>.</param>
    /// <exception cref="RepairException">The targets may still lack entries.</exception>
    public async Task RunAsync(int partition, Participant[] participants, bool lacksOwner)
    {
        // An empty copy has nothing to give. An owner's still shows what was deleted.
        participants = [.. participants.Where(each => each.IsOwner || each.Summary.Root.Hash != 0 || IsSubject(each))];
        var rules = new ExchangeRules(participants) { LacksOwner = lacksOwner };
        if (!rules.Differ(Array.ConvertAll(participants, participant => participant.Summary.Root.Hash)))
            return;
        RarePaths.Note(RarePath.RepairFoundDifference);
        var narrowing = new Narrowing(rules, repair.Settings.NarrowFrom) { MaxRead = repair.Node.Limits.NarrowingPage };
        var buckets = narrowing.Depth == 0 && IsSmall(participants)
            ? AllBuckets
            : await DifferingAsync(partition, rules);
        await DescendAsync(partition, narrowing, new TreeParts(0, buckets));
    }

    /// <summary>Goes depth first, so that it holds the hashes of only one request for each level.</summary>
    private async Task DescendAsync(int partition, Narrowing narrowing, TreeParts differing)
    {
        foreach (var parts in narrowing.Portions(differing))
        {
            if (parts.Depth < narrowing.Depth)
                await DescendAsync(partition, narrowing, await NarrowAsync(partition, narrowing, parts));
            else
                await ListAsync(partition, narrowing.Rules, parts);
        }
    }

    private async Task<TreeParts> NarrowAsync(int partition, Narrowing narrowing, TreeParts parts)
    {
        var request = new ReadLeaves(partition) { Parts = parts };
        var replies = await caller.AskAsync<Leaves>(
            narrowing.Rules.Participants.Select(participant => new RepairCall(participant.Node, request)));
        await throttle.PayAsync(replies.Sum(reply => reply.Sixteenths.Count) * sizeof(ulong));
        return narrowing.Differing(parts, replies);
    }

    private async Task ListAsync(int partition, ExchangeRules rules, TreeParts parts)
    {
        var request = new ReadStamps(partition, parts.Buckets(), null) { Parts = parts.Depth > 0 ? parts : null };
        var merge = new DigestMerge(rules.Participants.Length);
        while (merge.Dry is { Length: > 0 } dry)
        {
            var pages = await caller.AskAsync<Stamps>(dry.Select(index =>
                new RepairCall(rules.Participants[index].Node, request with { After = merge.PositionOf(index) })));
            foreach (var (index, page) in dry.Zip(pages))
                merge.Add(index, page);

            await throttle.PayAsync(pages.Sum(page => page.Entries.Sum(Throttle.SizeOf)));
            foreach (var batch in Batches(merge.Take().Select(rules.Judge).OfType<KeyRepair>()))
                await throttle.PayAsync(await Copier.RunAsync(batch, mayBeStale: rules.LacksOwner));
        }
    }

    private async Task<int[]> DifferingAsync(int partition, ExchangeRules rules)
    {
        var leaves = await caller.AskAsync<Leaves>(
            rules.Participants.Select(participant => new RepairCall(participant.Node, new ReadLeaves(partition))));
        await throttle.PayAsync(leaves.Sum(tree => tree.Hashes.Count(hash => hash != 0)) * sizeof(ulong));
        return Array.FindAll(AllBuckets, bucket => rules.Differ(Array.ConvertAll(leaves, tree => tree.Hashes[bucket])));
    }

    /// <summary>Listing so few entries costs less than a round trip for the leaves.</summary>
    private static bool IsSmall(Participant[] participants) =>
        Array.TrueForAll(participants, participant => participant.Summary.Root.Entries <= EntryStamp.Buckets / 4);

    private static bool IsSubject(Participant participant) => participant.Role is Role.Target or Role.Cleanup;

    private bool IsFull(int entries, long bytes)
    {
        var pace = throttle.Clients?.Pace;
        return entries * Overlap >= (pace?.Batch ?? repair.Settings.Batch)
            || bytes * Overlap >= Math.Min(pace?.BatchSize ?? repair.Settings.BatchSize, throttle.Rate);
    }

    private IEnumerable<List<KeyRepair>> Batches(IEnumerable<KeyRepair> keys)
    {
        var batch = new List<KeyRepair>();
        var size = 0L;
        foreach (var key in keys)
        {
            batch.Add(key);
            size += key.LargestValue;
            if (!IsFull(batch.Count, size))
                continue;
            yield return batch;
            batch = [];
            size = 0;
        }

        if (batch.Count > 0)
            yield return batch;
    }
}
