using KvMessages.Repair;
using KvNode.Repair.Exchange;

namespace KvNode.Repair.Rounds;

/// <summary>
/// Rewrites damaged rows with the very entries that they held. No exchange would, since such a row keeps its digest.
/// If no other copy has that entry, the row stays damaged, and fails each exchange that needs it.
/// </summary>
internal sealed class RowRewriter(TreeRoots roots, Caller caller, EntryCopier copier, Throttle throttle)
{
    /// <exception cref="RepairException">Some of the rows may have been rewritten.</exception>
    public async Task RunAsync(int partition, Participant[] participants)
    {
        foreach (var receiver in participants.Where(each => each.Role != Role.Source))
        {
            var damaged = roots.Answers.First(answer => answer.Node == receiver.Node).Roots.Damaged;
            foreach (var digest in damaged.Where(digest => digest.Key.Partition == partition))
                await RewriteAsync(digest, receiver, participants.Where(each => each.IsOwner && each != receiver));
        }
    }

    private async Task RewriteAsync(EntryStamp digest, Participant receiver, IEnumerable<Participant> others)
    {
        foreach (var other in others)
        {
            var calls = await caller.CallAsync([new RepairCall(other.Node, new ReadReplica(digest.Key))]);
            if (await calls[0].Reply is not Held { Entry: { } entry } || EntryStamp.Of(entry) != digest)
                continue;
            var repair = new KeyRepair(digest, Holders: [other], Receivers: [receiver], Purges: []);
            await throttle.PayAsync(await copier.RunAsync([repair], mayBeStale: false));
            return;
        }
    }
}
