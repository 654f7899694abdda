using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>
/// One range: asks its nodes for pages, merges them, and hands out one chunk at a time, the next one when it is asked
/// for. A node that fails is left out, as long as enough replicas of every partition are left; else the range ends with
/// an error, never as if it were complete.
/// </summary>
internal sealed class RangeCoordinator : UntypedActor
{
    private RangePlan _plan;
    private readonly RangeEntities _request;
    private readonly int _chunkSize;
    private readonly ListingBudget? _budget;
    private RangeMerge _merge;
    private readonly long _now;

    /// <summary>The open request at each node.</summary>
    private IActorRef?[] _asks = [];

    private RangeFaults _faults = null!;

    private IActorRef[] _targets = [];

    private PageOrders _orders = null!;

    /// <summary>The range goes on after this key, which may be a deleted one; null = at its start.</summary>
    private Key? _last;

    /// <summary>See <see cref="RangeMerge.Next"/>.</summary>
    private Key? _next;

    private int _outstanding;
    private int _round;
    private TimeSpan _pagesUntil;
    private ICancelable? _timer;

    /// <summary>The actor that waits for a chunk; null = the client is still reading the previous one.</summary>
    private IActorRef? _asker;

    internal RangeCoordinator(RangePlan plan)
    {
        _plan = plan;
        _request = plan.Request;
        _chunkSize = plan.Own.Settings.ChunkSize;
        _now = plan.Replication.Clock.Expiry.Now;
        if (_request.Listing is { } listing)
        {
            var limits = plan.Own.Settings;
            _budget = new ListingBudget(limits.ScanLimit, limits.Listing.PageSize, limits.Listing.MaxScans);
            _last = listing.AfterStart ? listing.Folders?.Behind(_request.Start) ?? _request.Start : null;
        }

        _merge = NewMerge(_request.Limit);
        _asker = plan.ReplyTo;
    }

    public static Props Props(RangeEntities request, IActorRef replyTo, Replication replication, RangeSource own) =>
        Akka.Actor.Props.CreateBy(new RangePlan(request, replyTo, replication, own, replication.Ring));

    protected override void PreStart()
    {
        Context.SetReceiveTimeout(_plan.Own.Settings.IdleTimeout);
        Begin();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer { IsMoved: true } moved when moved.Round == _round && _outstanding > 0:
                Move();
                break;
            case ReplicaAnswer answer:
                OnAnswer(answer);
                break;
            case PageLate late when late.Round == _round && _outstanding > 0:
                OnLate();
                break;
            case IntentsRead { Reply: Resolved resolved } read:
                _merge.Intents!.Set(read.Keys, resolved.Entries);
                HandOut(TakeChunk());
                break;
            case IntentsRead failed:
                Fail(failed.Reply);
                break;
            case NextChunk when _asker is null:
                _asker = Sender;
                Proceed();
                break;
            case ReceiveTimeout when _asker is null:
            case EndRange:
                Context.Stop(Self);
                break;
            case ReceiveTimeout or PageLate:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => _timer?.Cancel();

    /// <summary>Like a read below a majority, a local range ignores intents.</summary>
    private RangeMerge NewMerge(long limit) =>
        new(_plan.Sources.Length, limit, _now, _budget, _request.Listing?.Folders)
        {
            Intents =
                _request.IsCluster && _plan.Quorum.IsMajority ? new(_request.Listing is { KeysOnly: true }) : null,
        };

    private void Begin()
    {
        (_asks, _faults) = (new IActorRef?[_plan.Sources.Length], new RangeFaults(_plan));
        _targets = _request.IsCluster
            ? [.. _plan.Sources.Select(peer => peer.Replicas)]
            : [Context.ActorOf(RangeReader.Props(_plan.Own, keepsSnapshot: true), "reader")];
        var quotas = _request.IsCluster ? _plan.Quotas() : null;
        _orders = new PageOrders(_request, _merge, quotas, _plan.Own.Settings, _now);
        AskForPages();
    }

    /// <summary>The keys' owners have changed: goes on with the new ones, behind what was handed out.</summary>
    private void Move()
    {
        _timer?.Cancel();
        foreach (var ask in _asks.OfType<IActorRef>())
            Context.Stop(ask);
        (_plan, _outstanding) = (_plan.Renewed(), 0);
        _merge = NewMerge(_merge.Left);
        Begin();
    }

    /// <summary>Hands out the merged entries, or fetches what the merge lacks if there are none.</summary>
    private void Proceed()
    {
        var chunk = TakeChunk();
        if (chunk.Entries.Count > 0 || chunk.IsLast)
            HandOut(chunk);
        else if (_merge.KeysToRead() is { Count: > 0 } keysWithIntents)
            ResolveIntents(keysWithIntents);
        else
            AskForPages();
    }

    private void AskForPages()
    {
        var timeout = ++_round == 1 ? _request.FirstTimeout ?? _request.Timeout : _request.Timeout;
        _pagesUntil = Context.System.Scheduler.MonotonicClock + timeout;
        for (var source = 0; source < _targets.Length; source++)
        {
            if (_orders.WantsPage(source))
                Ask(source);
        }

        _timer = Context.System.Scheduler.ScheduleTellOnceCancelable(
            timeout, Self, new PageLate(_round), ActorRefs.NoSender);
    }

    private void Ask(int source)
    {
        var page = _orders.NextOf(source, _last) with
        {
            Ring = _plan.Replication.VersionOf(_plan.Ring),
            Deadline = _pagesUntil,
        };
        _asks[source] = Context.ActorOf(ReplicaAsk.Props(
            new AskArguments(_plan.Sources[source], page, _round, source)
            {
                Ring = _plan.Ring,
                Replication = _plan.Replication,
                Server = _targets[source],
            }));
        _outstanding++;
    }

    private void OnAnswer(ReplicaAnswer answer)
    {
        // The node was already left out for being late.
        if (answer.Round != _round || _asks[answer.Replica] is null)
            return;
        _asks[answer.Replica] = null;
        _outstanding--;
        if (answer.Reply is not ScannedPage page)
            LeaveOut(answer.Replica, answer.Fault!);
        else if (!_orders.TryAdd(answer.Replica, page))
            Ask(answer.Replica);
        OnPages();
    }

    private void OnLate()
    {
        for (var source = 0; source < _asks.Length; source++)
        {
            if (_asks[source] is not { } ask)
                continue;
            Context.Stop(ask);
            _asks[source] = null;
            LeaveOut(source, Deadline.Explain(_request.Timeout));
        }

        _outstanding = 0;
        OnPages();
    }

    private void LeaveOut(int source, string reason)
    {
        _faults.Add(source, reason);
        _merge.LeaveOut(source);
    }

    private void OnPages()
    {
        if (_faults.WhyIncomplete() is { } reply)
        {
            Fail(reply);
        }
        else if (_outstanding == 0)
        {
            _timer?.Cancel();
            // Send even an empty chunk: the asker needs a sign of life, and may have gone away.
            HandOut(TakeChunk());
        }
    }

    private void ResolveIntents(IReadOnlyList<Key> keys)
    {
        var (self, until) = (Self, Context.System.Scheduler.MonotonicClock + _request.Timeout);
        _plan.Replication.Intents.Read(keys, until, reply => self.Tell(new IntentsRead(keys, reply), self));
    }

    private void Fail(ClientReply reply)
    {
        _asker!.Tell(reply, Self);
        Context.Stop(Self);
    }

    private RangeChunk TakeChunk()
    {
        var sizes = _request.Listing is { WantsSizes: true } ? new List<int>() : null;
        var entries = _merge.Take(_chunkSize, sizes);
        (_last, _next) = (_merge.Last ?? _last, _merge.Next ?? _next);
        var isLast = _merge.IsDone;
        var nodes = _request.IsCluster ? _plan.Sources.Length : 0;
        var scanned = _request.IsCluster ? _faults.Scanned : 0;
        var next = isLast && !_merge.HasEnded ? _next : null;
        return new RangeChunk(entries, isLast, Self, scanned, nodes) { Next = next, Sizes = sizes };
    }

    private void HandOut(RangeChunk chunk)
    {
        _asker!.Tell(chunk, Self);
        _asker = null;
        if (chunk.IsLast)
            Context.Stop(Self);
    }

    /// <summary>Not all nodes have sent their pages of this round.</summary>
    private sealed record PageLate(int Round);

    private sealed record IntentsRead(IReadOnlyList<Key> Keys, ClientReply Reply);
}
