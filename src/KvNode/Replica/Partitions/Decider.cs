using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Replica.Lookups;
using KvNode.Replica.Restamping;

namespace KvNode.Replica.Partitions;

/// <summary>
/// Gathers what this node has of a request's key, from memory or from a row that was looked up, and lets the
/// <see cref="ReplicaRules"/> decide the request by that. It never reads the disk.
/// </summary>
internal sealed class Decider(
    HybridClock clock, LocalReplica store, Func<int, RepairMark> watermarks, ReplicaRules rules)
{
    /// <returns>Null if the key's row must be read first; the request is then served again.</returns>
    public ReplicaStep? FromMemory(ReplicaRequest request, bool isDamaged)
    {
        if (rules.AnswerAtOnce(request, IsCached(request)) is { } reply)
            return reply;
        // In this order: a promise is closed only when the state has the entry that closes it.
        var promise = store.Promises.Of(request.Key)?.Ballot ?? Version.None;
        var watermark = WatermarkFor(request);
        if (TryFind(request, watermark, out var held))
            return Decide(request, new StoredKey(held, promise, watermark));
        if (isDamaged)
            return Decide(request, new StoredKey(InPlaceOfDamage(request), promise, watermark));
        return null;
    }

    /// <summary>Uses no cache, which may be newer than the row that the lookup's other requests get.</summary>
    public ReplicaStep From(FoundRow row, ReplicaRequest request)
    {
        if (rules.AnswerAtOnce(request, isCached: false) is { } reply)
            return reply;
        var watermark = WatermarkFor(request);
        // A write that needs no row has only joined the lookup to keep its place. It is what repairs a damaged row.
        if (row.Fault is { } fault && !row.IsReplaceableBy(request)
            && rules.LookupFor(request, watermark) != KeyLookup.None)
            return new ReplicaFailed(fault);
        var held = row.Failure is null ? row.Entry : InPlaceOfDamage(request);
        return Decide(request, new StoredKey(held, row.Promise, watermark));
    }

    /// <summary>The lookup has checked that a damaged row has the version which a purge names.</summary>
    private static Entry? InPlaceOfDamage(ReplicaRequest request) =>
        request is PurgeReplica named ? Entry.Tombstone(named.Key, named.Version) : null;

    private RepairMark WatermarkFor(ReplicaRequest request) =>
        request is ReadReplica ? default : watermarks(request.Key.Partition);

    private ReplicaStep Decide(ReplicaRequest request, StoredKey stored) => request switch
    {
        ReadReplica read => rules.Read(read, stored),
        WriteReplica write => rules.Write(write, stored),
        ReplaceReplica replace => rules.Replace(replace, stored),
        RepairReplica repair => rules.Repair(repair, stored),
        PurgeReplica purge => rules.Purge(purge, stored),
        PrepareReplica prepare => rules.Prepare(prepare, stored),
        AnswerPrepare promised => rules.Promise(promised.Prepare, stored),
        RestampReplica => rules.Restamp(request.Key, Timed(stored.Entry), stored),
        _ => new ReplicaFailed($"unsupported request {request.GetType().Name}"),
    };

    private bool IsCached(ReplicaRequest request) => request is ReadReplica read
        && read.Known != Version.None && store.State.CachedVersion(read.Key) == read.Known;

    private bool TryFind(ReplicaRequest request, RepairMark watermark, out Entry? held)
    {
        held = (request as WriteReplica)?.KnownEntry?.Invoke();
        return held is not null || rules.LookupFor(request, watermark) switch
        {
            KeyLookup.None => true,
            KeyLookup.UnlessOlder => store.State.TryFind(request.Key, ReplicaRules.VersionOf(request), out held),
            _ => store.State.TryFind(request.Key, Version.None, out held),
        };
    }

    private Entry? Timed(Entry? held) =>
        held is not null && clock.Provisional.TimeOf(held.Version) is not null ? clock.Provisional.Timed(held) : null;
}
