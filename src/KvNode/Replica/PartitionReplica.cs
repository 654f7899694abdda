using Akka.Actor;
using KvMessages;
using KvMessages.Repair;
using KvMessages.Replica;
using KvNode.Clock;
using KvNode.Storage;
using KvNode.Storage.Buffered;

namespace KvNode.Replica;

/// <summary>
/// This node's replica of one partition. It sends the <see cref="Journal"/> each entry that is newer than the stored
/// one, and acknowledges the entry once it is committed. Many entries can be in flight at once; reads see only
/// committed ones.
/// </summary>
internal sealed class PartitionReplica : UntypedActor
{
    private readonly HybridClock _clock;
    private readonly ReplicaState _state;
    private readonly LocalReplica _store;
    private readonly WaitingRequests _waiting = new();

    /// <param name="state">Outlives the actor, which restarts after an unexpected failure.</param>
    public PartitionReplica(HybridClock clock, LocalReplica store, ReplicaState state) =>
        (_clock, _store, _state) = (clock, store, state);

    public static Props Props(HybridClock clock, LocalReplica store, ReplicaState state) =>
        Akka.Actor.Props.Create(() => new PartitionReplica(clock, store, state));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaRequest { Trace: not null } traced:
                Serve(traced with { Trace = null }, new TracedAsker(Sender, traced));
                break;
            case ReplicaRequest request:
                Serve(request, Sender);
                break;
            case RowRequest loaded:
                // The row stays cached until the request is disposed.
                using (loaded)
                    Serve(loaded.Request, loaded.Asker, loaded.IsDamaged);
                break;
            case JournalWrite written:
                OnWritten(written);
                break;
            case JournalRefusal refusal:
                refusal.Write.Asker.Tell(new ReplicaFailed(refusal.Reason), Self);
                End(refusal.Write.Entry);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Fails the waiting requests. Also runs before a restart.</summary>
    protected override void PostStop()
    {
        foreach (var (_, asker) in _waiting.TakeAll())
            asker.Tell(new ReplicaFailed("the replica has stopped"), Self);
    }

    /// <param name="isDamaged">Whether a load of the key's row has just found it damaged.</param>
    private void Serve(ReplicaRequest request, IActorRef asker, bool isDamaged = false)
    {
        if (_store.Late.IsLate(request))
        {
            _store.Late.CountDropped();
            return;
        }

        if (_state.IsBeingReplaced(request.Key))
        {
            _waiting.Add(request, asker);
            return;
        }

        try
        {
            Answer(request, asker, isDamaged);
        }
        catch (EntryTableException e)
        {
            asker.Tell(new ReplicaFailed(e.Message), Self);
        }
    }

    private void Answer(ReplicaRequest request, IActorRef asker, bool isDamaged)
    {
        switch (request)
        {
            case ReadReplica read:
                Read(read, asker);
                break;
            case WriteReplica write:
                Write(write, asker);
                break;
            case ReplaceReplica replace:
                Replace(replace, asker);
                break;
            case RepairReplica repair:
                Repair(repair, asker, isDamaged);
                break;
            case PurgeReplica purge:
                Purge(purge, asker);
                break;
            case RestampReplica restamp:
                Restamp(restamp, asker);
                break;
        }
    }

    private void Read(ReadReplica read, IActorRef asker)
    {
        Entry? held = null;
        var isCached = read.Known != Version.None && _store.State.CachedVersion(read.Key) == read.Known;
        if (!isCached && !TryFind(read, Version.None, asker, out held))
            return;
        if (isCached || held is not null)
            _state.Show(held?.Version ?? read.Known);
        var isKnown = isCached || (held is { IsTombstone: false } && held.Version == read.Known);
        asker.Tell(isKnown ? new Confirmed(read.Known) : new Held(held), Self);
    }

    private void Write(WriteReplica write, IActorRef asker)
    {
        if (!_clock.TryObserve(write.Entry.Version))
        {
            asker.Tell(TooFarAhead(write.Entry), Self);
            return;
        }

        Entry? held = null;
        var mark = _store.Marks(write.Key.Partition);
        var isLoading = MarkRules.Concern(mark, write.Entry.Version)
            ? !TryFind(write, Version.None, asker, out held)
            : !_state.IsNewest(write.Entry) && !TryFind(write, write.Entry.Version, asker, out held);
        if (!isLoading)
            Store(write, (write.Entry, write.IsWriteBack), held, mark, asker);
    }

    private void Repair(RepairReplica repair, IActorRef asker, bool isDamaged)
    {
        if (!_clock.TryObserve(repair.Entry.Version))
            asker.Tell(TooFarAhead(repair.Entry), Self);
        else if (_store.TryFindUndamaged(repair.Key, out var held) || isDamaged)
            Store(repair, (repair.Entry, IsWriteBack: true), held, _store.Marks(repair.Key.Partition), asker);
        else
            _store.State.Load(repair, asker, Self);
    }

    private void Store(
        ReplicaRequest request, (Entry Entry, bool IsWriteBack) write, Entry? held, RepairMark mark, IActorRef asker)
    {
        switch (_state.Decide(write.Entry, held))
        {
            case WriteDecision.Journal when MarkRules.Judge(mark, request, write.Entry.Version, held) is { } reply:
                asker.Tell(reply, Self);
                break;
            case WriteDecision.Journal:
                _state.Begin(write.Entry);
                _store.Journal.Tell(new JournalWrite(write.Entry, Self, asker, IsShown: write.IsWriteBack), Self);
                break;
            case WriteDecision.Wait:
                _waiting.Add(request, asker);
                break;
            case WriteDecision.AlreadyHeld:
                if (write.IsWriteBack)
                    _state.Show(write.Entry.Version);
                asker.Tell(new Journaled(write.Entry.Version), Self);
                break;
            default:
                asker.Tell(
                    new Superseded(held!.Version, _state.MayHaveShown(write.Entry.Version, held)), Self);
                break;
        }
    }

    /// <summary>Replaces an entry that no read has seen by the same one under a newer version.</summary>
    private void Replace(ReplaceReplica replace, IActorRef asker)
    {
        if (!_clock.TryObserve(replace.Entry.Version))
        {
            asker.Tell(TooFarAhead(replace.Entry), Self);
            return;
        }

        if (!TryFind(replace, Version.None, asker, out var held))
            return;
        var mark = _store.Marks(replace.Key.Partition);
        switch (_state.DecideReplace(replace.Entry, replace.Replaced, held))
        {
            case WriteDecision.Journal when MarkRules.Judge(mark, replace, replace.Entry.Version, held) is { } reply:
                asker.Tell(reply, Self);
                break;
            case WriteDecision.Journal:
                _state.BeginReplace(replace.Entry);
                _store.Journal.Tell(new JournalWrite(replace.Entry, Self, asker, IsReplacement: true), Self);
                break;
            case WriteDecision.Wait:
                _waiting.Add(replace, asker);
                break;
            case WriteDecision.AlreadyHeld:
                asker.Tell(new Journaled(replace.Entry.Version), Self);
                break;
            default:
                asker.Tell(Refusal(replace, held), Self);
                break;
        }
    }

    /// <summary>Waits for writes of the key that are in flight, since they may need restamping too.</summary>
    private void Restamp(RestampReplica restamp, IActorRef asker)
    {
        if (!TryFind(restamp, Version.None, asker, out var held))
            return;
        if (_state.IsJournaling(restamp.Key))
            _waiting.Add(restamp, asker);
        else if (held is not null && _clock.Lone.TimeOf(held.Version) is not null)
        {
            var timed = _clock.Lone.Timed(held);
            _state.Begin(timed);
            _store.Journal.Tell(new JournalWrite(timed, Self, asker, IsShown: true), Self);
        }
        else
            asker.Tell(new Journaled(Version.None), Self);
    }

    /// <summary>Like a replacement, a purge holds back its key's requests until its outcome is certain.</summary>
    private void Purge(PurgeReplica purge, IActorRef asker)
    {
        if (!_store.State.CanPurge)
            throw new EntryTableException($"{_store.Table.Place} cannot remove rows");
        if (!TryFind(purge, Version.None, asker, out var held))
            return;
        if (_state.IsJournaling(purge.Key))
            _waiting.Add(purge, asker);
        else if (held is null)
            asker.Tell(new Journaled(purge.Version), Self);
        else if (held.Version != purge.Version)
            asker.Tell(new Superseded(held.Version, MayHaveBeenShown: true), Self);
        else
        {
            var entry = Entry.Purge(purge.Key, purge.Version);
            _state.BeginReplace(entry);
            _store.Journal.Tell(new JournalWrite(entry, Self, asker, IsReplacement: true), Self);
        }
    }

    private Superseded Refusal(ReplaceReplica replace, Entry? held)
    {
        if (held is null || held.Version <= replace.Replaced)
            return new Superseded(replace.Replaced, MayHaveBeenShown: true);
        var mayHaveBeenShown =
            _state.MayHaveShown(replace.Replaced, held) || _state.MayHaveShown(replace.Entry.Version, held);
        return new Superseded(held.Version, mayHaveBeenShown);
    }

    /// <returns>False if the row must be loaded first; the request is then delivered again.</returns>
    private bool TryFind(ReplicaRequest request, Version above, IActorRef asker, out Entry? held)
    {
        if (_store.State.TryFind(request.Key, above, out held))
            return true;
        _store.State.Load(request, asker, Self);
        return false;
    }

    private void OnWritten(JournalWrite written)
    {
        if (written.IsShown)
            _state.Show(written.Entry.Version);
        written.Asker.Tell(new Journaled(written.Entry.Version), Self);
        End(written.Entry);
    }

    /// <summary>Ends the entry's write and serves the requests that were waiting for its key.</summary>
    private void End(Entry entry)
    {
        _state.End(entry);
        foreach (var (request, asker) in _waiting.Take(entry.Key))
            Serve(request, asker);
    }

    private static ReplicaFailed TooFarAhead(Entry entry) =>
        new($"the version {entry.Version} is too far ahead of this node's clock");
}
