using KvMessages.Repair;
using KvNode.Repair.Exchange;

namespace KvNode.Repair.Moves;

/// <summary>
/// Finds and gives up the damaged rows whose entries no node can replace. A merge of backups cannot pass such a row,
/// and until the merge ends, the ring may refuse the write that would overwrite it.
/// </summary>
/// <param name="caller">Has the ring of the survey.</param>
internal sealed class LostRows(Caller caller)
{
    /// <param name="survey">Of all partitions.</param>
    /// <exception cref="RepairException">A node that may have one of the entries has not answered.</exception>
    public async Task<List<DamagedRow>> FindAsync(TreeRoots survey)
    {
        if (survey.Absence is { } absence)
            throw new RepairException(absence);
        var lost = new List<DamagedRow>();
        RingMember[] nodes = [.. survey.Answers.Select(answer => answer.Node)];
        RingMember[] damaged = [.. DamagedIn(survey).Select(row => row.Node).Distinct()];
        // An answer lists only the first damaged rows, so each partition gets a request of its own.
        for (var partition = 0; damaged.Length > 0 && partition < Key.Partitions; partition++)
        {
            var roots = await TreeRoots.TakeAsync(caller, damaged, [partition]);
            if (roots.Absence is { } fault)
                throw new RepairException(fault);
            foreach (var ofKey in DamagedIn(roots).GroupBy(row => row.Digest.Key))
            {
                var intact = await ReadAsync(ofKey.Key, nodes.Except(ofKey.Select(row => row.Node)));
                lost.AddRange(ofKey.Where(row => intact.TrueForAll(other => row.Digest.Supersedes(other))));
            }
        }

        return lost;
    }

    /// <summary>A purge names its version, so a row that was written since stays.</summary>
    /// <exception cref="RepairException">Some of the rows may be left.</exception>
    public async Task GiveUpAsync(IEnumerable<DamagedRow> rows)
    {
        const int PurgedAtOnce = 256;
        foreach (var batch in rows.Chunk(PurgedAtOnce))
        {
            await caller.AskAsync<ReplicaReply>(
                batch.Select(row => new RepairCall(row.Node, new PurgeReplica(row.Digest.Key, row.Digest.Version))));
        }
    }

    private static IEnumerable<DamagedRow> DamagedIn(TreeRoots roots) =>
        roots.Answers.SelectMany(answer => answer.Roots.Damaged.Select(digest => new DamagedRow(answer.Node, digest)));

    private async Task<List<EntryStamp>> ReadAsync(Key key, IEnumerable<RingMember> nodes)
    {
        var replies = await caller.AskAsync<Held>(nodes.Select(node => new RepairCall(node, new ReadReplica(key))));
        return [.. replies.Select(reply => reply.Entry).OfType<Entry>().Select(entry => EntryStamp.Of(entry))];
    }
}

/// <param name="Digest">What the row held.</param>
internal sealed record DamagedRow(RingMember Node, EntryStamp Digest);
