using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Replica.Restamping;
using KvNode.Storage.Buffered;
using KvNode.Storage.State;

namespace KvNode.Replica.Partitions;

/// <summary>
/// This node's replica of one partition, within the actor <see cref="Replicas"/>. It looks up the key of each request,
/// and does what the <see cref="ReplicaRules"/> decide. An entry is acknowledged once the <see cref="Journal"/> has
/// committed it. Many entries can be in flight at once; reads see only committed ones.
/// </summary>
internal sealed class PartitionReplica(
    HybridClock clock, LocalReplica store, Func<int, RepairMark> watermarks, ReplicaState state,
    Dictionary<Key, DiskLookup> lookups, ReplicaOutbox outbox)
{
    private readonly HybridClock _clock = clock;
    private readonly ReplicaState _state = state;
    private readonly ReplicaRules _rules = new(state);
    private readonly LocalReplica _store = store;
    private readonly WaitingRequests _waiting = new(store.Late);

    /// <summary>The requests that have come while their key's <see cref="DiskLookup"/> was under way.</summary>
    private readonly WaitingRequests _behindLookup = new(store.Late);

    private IActorRef Self => outbox.Self;

    public void Receive(ReplicaRequest request, IActorRef asker)
    {
        if (request.Trace is null)
            Serve(request, asker);
        else
            Serve(request with { Trace = null }, new TracedAsker(asker, request));
    }

    /// <summary>Takes a request back whose row a buffered state has loaded.</summary>
    public void Resume(RowRequest loaded) => Serve(loaded.Request, loaded.Asker, row: null, loaded.IsDamaged);

    /// <param name="news">The journal's answer to a write, or a <see cref="Partitions.ServeWaiting"/>.</param>
    public void Hear(Key key, object news)
    {
        if (LookupOf(key) is { IsStarted: true } lookup)
        {
            lookup.Hold(news);
            return;
        }

        switch (news)
        {
            case JournalWrite written:
                OnWritten(written);
                break;
            case JournalRefusal refusal:
                refusal.Write.Asker.Tell(new ReplicaFailed(refusal.Reason), Self);
                OnNotWritten(refusal.Write.Entry);
                break;
            case DroppedWrite dropped:
                _store.Late.CountDropped();
                OnNotWritten(dropped.Write.Entry);
                break;
        }

        ServeWaiting(key);
    }

    /// <summary>Decides the lookup's requests, and then goes on with whatever has come for its key meanwhile.</summary>
    public void Finish(DiskLookup lookup)
    {
        _store.Lookups!.OnReturned(lookup);
        try
        {
            foreach (var (request, asker) in lookup.Requests)
                Serve(request, asker, lookup.Row);
        }
        finally
        {
            lookups.Remove(lookup.Key);
        }

        foreach (var news in lookup.News)
            Hear(lookup.Key, news);
        foreach (var (request, asker) in _behindLookup.Take(lookup.Key))
            Serve(request, asker);
    }

    public void FailWaiting()
    {
        foreach (var (_, asker) in _waiting.TakeAll().Concat(_behindLookup.TakeAll()))
            asker.Tell(new ReplicaFailed("the replica has stopped"), Self);
    }

    /// <param name="row">What the request's lookup has found; null if it has had none.</param>
    /// <param name="isDamaged">Whether a load has just found the row damaged, and lets the request replace it.</param>
    private void Serve(ReplicaRequest request, IActorRef asker, FoundRow? row = null, bool isDamaged = false)
    {
        if (_store.Late.IsLate(request))
        {
            _store.Late.CountDropped();
            return;
        }

        var version = ReplicaRules.VersionOf(request);
        var recoveries = row?.Recoveries ?? _store.Progress.Recoveries;
        if (row is null && LookupOf(request.Key) is { } lookup)
            Join(lookup, request, asker);
        else if (_state.IsBeingReplaced(request.Key))
            _waiting.Add(request, asker);
        else if (version != Version.None && !_clock.TryObserve(version))
            asker.Tell(new ReplicaFailed($"the version {version} is too far ahead of this node's clock"), Self);
        else if (request is PrepareReplica prepare && TryQueue(prepare, asker))
            return;
        else if ((row is null ? DecideFromMemory(request, isDamaged) : DecideFrom(row, request)) is { } step)
            Take(step, request, asker, recoveries);
        else
            Load(request, asker);
    }

    private DiskLookup? LookupOf(Key key) => lookups.Count > 0 ? lookups.GetValueOrDefault(key) : null;

    /// <summary>A row that was read before the request came may be older than one that its asker has seen.</summary>
    private void Join(DiskLookup lookup, ReplicaRequest request, IActorRef asker)
    {
        if (lookup.IsStarted)
            _behindLookup.Add(request, asker);
        else
            lookup.Add(request, asker);
    }

    private void Load(ReplicaRequest request, IActorRef asker)
    {
        if (_store.State is ILoadingState loading)
        {
            loading.Load(request, asker, Self);
            return;
        }

        var lookup = lookups[request.Key] = new DiskLookup(request.Key, Self);
        lookup.Add(request, asker);
        outbox.Add(lookup);
    }

    /// <returns>False if no other ballot's <see cref="Claim"/> is in the way.</returns>
    private bool TryQueue(PrepareReplica prepare, IActorRef asker)
    {
        var verdict = _store.Claims.Admit(prepare);
        if (verdict == ClaimVerdict.Pass)
            return false;
        _waiting.Add(prepare, asker);
        if (verdict == ClaimVerdict.EndClaim)
            ServeWaiting(prepare.Key);
        return true;
    }

    /// <returns>Null if the key's row must be read first; the request is then served again.</returns>
    private ReplicaStep? DecideFromMemory(ReplicaRequest request, bool isDamaged)
    {
        if (_rules.AnswerAtOnce(request, IsCached(request)) is { } reply)
            return reply;
        // In this order: a promise is closed only when the state has the entry that closes it.
        var promise = _store.Promises.Of(request.Key)?.Ballot ?? Version.None;
        var watermark = WatermarkFor(request);
        if (TryFind(request, watermark, out var held))
            return Decide(request, new StoredKey(held, promise, watermark));
        if (isDamaged)
            return Decide(request, new StoredKey(InPlaceOfDamage(request), promise, watermark));
        return null;
    }

    /// <summary>Uses no cache, which may be newer than the row that the lookup's other requests get.</summary>
    private ReplicaStep DecideFrom(FoundRow row, ReplicaRequest request)
    {
        if (_rules.AnswerAtOnce(request, isCached: false) is { } reply)
            return reply;
        if (row.Fault is { } fault && !row.IsReplaceableBy(request))
            return new ReplicaFailed(fault);
        var held = row.Failure is null ? row.Entry : InPlaceOfDamage(request);
        return Decide(request, new StoredKey(held, row.Promise, WatermarkFor(request)));
    }

    /// <summary>The lookup has checked that a damaged row has the version which a purge names.</summary>
    private static Entry? InPlaceOfDamage(ReplicaRequest request) =>
        request is PurgeReplica named ? Entry.Tombstone(named.Key, named.Version) : null;

    private RepairMark WatermarkFor(ReplicaRequest request) =>
        request is ReadReplica ? default : watermarks(request.Key.Partition);

    private ReplicaStep Decide(ReplicaRequest request, StoredKey stored) => request switch
    {
        ReadReplica read => _rules.Read(read, stored),
        WriteReplica write => _rules.Write(write, stored),
        ReplaceReplica replace => _rules.Replace(replace, stored),
        RepairReplica repair => _rules.Repair(repair, stored),
        PurgeReplica purge => _rules.Purge(purge, stored),
        PrepareReplica prepare => _rules.Prepare(prepare, stored),
        AnswerPrepare promised => _rules.Promise(promised.Prepare, stored),
        RestampReplica => _rules.Restamp(request.Key, Timed(stored.Entry), stored),
        _ => new ReplicaFailed($"unsupported request {request.GetType().Name}"),
    };

    private bool IsCached(ReplicaRequest request) => request is ReadReplica read
        && read.Known != Version.None && _store.State.CachedVersion(read.Key) == read.Known;

    private bool TryFind(ReplicaRequest request, RepairMark watermark, out Entry? held)
    {
        held = (request as WriteReplica)?.KnownEntry?.Invoke();
        return held is not null || _rules.LookupFor(request, watermark) switch
        {
            KeyLookup.None => true,
            KeyLookup.UnlessOlder => _store.State.TryFind(request.Key, ReplicaRules.VersionOf(request), out held),
            _ => _store.State.TryFind(request.Key, Version.None, out held),
        };
    }

    private Entry? Timed(Entry? held) =>
        held is not null && _clock.Provisional.TimeOf(held.Version) is not null ? _clock.Provisional.Timed(held) : null;

    /// <param name="recoveries">The journal's, as read before the lookup.</param>
    private void Take(ReplicaStep step, ReplicaRequest request, IActorRef asker, int recoveries)
    {
        if (step.Reply is { } reply)
        {
            asker.Tell(reply, Self);
        }
        else if (step.Journals is { } entry)
        {
            var write = new JournalWrite(entry, Self, asker, step.IsShown, step.IsReplacement)
            {
                Recoveries = recoveries,
                Prepare = request as PrepareReplica,
                MayReplaceDamage = request is RepairReplica,
                StaysAbsent = step.StaysAbsent,
                Deadline = MayBeDropped(request) ? request.Deadline : TimeSpan.MaxValue,
            };
            if (_store.Space.Refusal(request, entry) is { } reason)
            {
                Self.Tell(new JournalRefusal(write, reason), Self);
                return;
            }

            if (write.Prepare is { } prepare)
                _store.Claims.Begin(prepare);
            else
                _store.Claims.BeginEnding(entry);
            outbox.Add(write);
        }
        else
        {
            _waiting.Add(request, asker);
        }
    }

    /// <summary>
    /// Whether dropping it late saves work. A hint, a write-back or a repair would be sent again, and without its entry
    /// a ballot's promise would take another ballot to close.
    /// </summary>
    private bool MayBeDropped(ReplicaRequest request) => request is PrepareReplica
        || (request is WriteReplica { IsWriteBack: false } && _store.Claims.Of(request.Key) is null);

    private void OnWritten(JournalWrite written)
    {
        _store.Space.OnStored(written.Entry);
        if (written.IsShown)
            _state.Show(written.Entry);
        _state.End(written.Entry);
        if (written.Prepare is null)
            _store.Claims.End(written.Entry.Key, written.Entry.Version);
        if (written.Prepare is { } prepare)
            Serve(new AnswerPrepare(prepare) { Deadline = prepare.Deadline }, written.Asker);
        else
            written.Asker.Tell(new Journaled(written.Entry.Version), Self);
    }

    private void OnNotWritten(Entry entry)
    {
        _state.EndUnsure(entry);
        _store.Claims.End(entry.Key, entry.Version);
    }

    private void ServeWaiting(Key key)
    {
        foreach (var (request, asker) in _waiting.Take(key))
            Serve(request, asker);
    }

    /// <summary>A prepare whose promise is committed. It is a request, since its row may have to be loaded.</summary>
    private sealed record AnswerPrepare(PrepareReplica Prepare) : ReplicaRequest
    {
        public override Key Key => Prepare.Key;
    }
}
