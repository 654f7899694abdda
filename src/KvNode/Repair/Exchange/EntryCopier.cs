using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>Carries out <see cref="KeyRepair"/>s through the replicas' ordinary read and write paths.</summary>
internal sealed class EntryCopier(RepairContext repair, Caller caller)
{
    /// <summary>Entries that were written to a replica.</summary>
    public long Copied { get; private set; }

    /// <param name="mayBeStale">See <see cref="RepairReplica.MayBeStale"/>.</param>
    /// <returns>The bytes that were copied.</returns>
    /// <exception cref="RepairException">Any part of the work may have been done.</exception>
    public async Task<long> RunAsync(List<KeyRepair> batch, bool mayBeStale)
    {
        var read = await ReadAsync(batch.FindAll(key => key.Receivers.Length > 0));
        // Superseded is a success too: the receiver has something newer by now.
        var written = await caller.AskAsync<ReplicaReply>(read.SelectMany(one => one.Key.Receivers.Select(
            each => new RepairCall(
                each.Node, new RepairReplica(one.Entry, each.Summary.Mark.Settled) { MayBeStale = mayBeStale }))));
        var bytes = read.Sum(
            one => (long)one.Key.Receivers.Length * (one.Entry.Key.Utf8.Length + one.Entry.Value.Length));
        Copied += written.Length;
        repair.Status.CountCopied(written.Length, bytes);

        await PurgeAsync(batch.SelectMany(key => key.Purges.Select(
            row => new RepairCall(row.Participant.Node, new PurgeReplica(key.Newest.Key, row.Version)))));
        return bytes;
    }

    /// <exception cref="RepairException">Some of the rows may be left.</exception>
    public async Task PurgeAsync(IEnumerable<RepairCall> purges) =>
        repair.Status.CountPurged((await caller.AskAsync<ReplicaReply>(purges)).Count(reply => reply is Journaled));

    /// <summary>Reads each key from one of its holders, and from the next if that one fails.</summary>
    private async Task<List<(KeyRepair Key, Entry Entry)>> ReadAsync(List<KeyRepair> keys)
    {
        var read = new List<(KeyRepair, Entry)>();
        for (var attempt = 0; keys.Count > 0; attempt++)
        {
            var calls = await CallHoldersAsync(keys, attempt);
            var again = new List<KeyRepair>();
            foreach (var (key, call) in keys.Zip(calls))
            {
                if (await call.Reply is Held { Entry: { } entry } && !key.Newest.Supersedes(EntryStamp.Of(entry)))
                    read.Add((key, entry));
                else if (attempt + 1 < key.Holders.Length)
                    again.Add(key);
                else
                    throw Unreadable(key.Newest.Key, call);
            }

            keys = again;
        }

        return read;
    }

    /// <summary>
    /// A read that names no ring is answered by whoever has the holder's address now, even on another ring's folder.
    /// So any newer entry than the listed one is read again, from this ring only.
    /// </summary>
    private async Task<RepairCall[]> CallHoldersAsync(List<KeyRepair> keys, int attempt)
    {
        var calls = await caller.CallAsync(keys.Select(key => Read(key, ring: 0)));
        var changed = new List<int>();
        foreach (var (index, call) in calls.Index())
        {
            if (await call.Reply is Held { Entry: { } entry } && EntryStamp.Of(entry).Supersedes(keys[index].Newest))
                changed.Add(index);
        }

        var fenced = await caller.CallAsync(changed.Select(index => Read(keys[index], caller.Ring.Version)));
        foreach (var (index, call) in changed.Zip(fenced))
            calls[index] = call;
        return calls;

        RepairCall Read(KeyRepair key, ulong ring) =>
            new(Holder(key, attempt), new ReadReplica(key.Newest.Key) { Ring = ring });
    }

    /// <summary>Names the key, which an operator may have to overwrite.</summary>
    private static RepairException Unreadable(Key key, RepairCall call) => new(call.Fault is { } fault
        ? $"{fault} (key '{key}')"
        : $"{call.Node}: no longer has an entry that it listed");

    /// <summary>This node if it can; else the partitions spread over the holders.</summary>
    private RingMember Holder(KeyRepair key, int attempt)
    {
        var own = Array.FindIndex(key.Holders, participant => participant.Node == repair.Self);
        return key.Holders[((own >= 0 ? own : key.Newest.Key.Partition) + attempt) % key.Holders.Length].Node;
    }
}
