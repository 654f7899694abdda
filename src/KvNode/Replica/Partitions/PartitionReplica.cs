using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Storage.Buffered;
using KvNode.Storage.State;

namespace KvNode.Replica.Partitions;

/// <summary>
/// This node's replica of one partition, in the actor <see cref="Replicas"/>. It keeps each key's requests in order,
/// and takes the steps that the <see cref="Decider"/> returns. An entry is acknowledged once the <see cref="Journal"/>
/// has committed it. Many entries can be in flight at once; reads see only committed ones.
/// </summary>
internal sealed class PartitionReplica(
    HybridClock clock, LocalReplica store, Func<int, RepairMark> watermarks, ReplicaState state,
    Dictionary<Key, DiskLookup> lookups, ReplicaOutbox outbox)
{
    private readonly HybridClock _clock = clock;
    private readonly ReplicaState _state = state;
    private readonly Decider _decider = new(clock, store, watermarks, new ReplicaRules(state));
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
        else if ((row is null ? _decider.FromMemory(request, isDamaged) : _decider.From(row, request)) is { } step)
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
}
