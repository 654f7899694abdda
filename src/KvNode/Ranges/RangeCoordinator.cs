using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>
/// One range: asks its nodes for pages, merges them, and hands out one chunk at a time, the next one when it is asked
/// for. A node that fails or is sick is left out, as long as enough replicas of every partition are left; else the
/// range ends with an error, never as if it were complete.
/// </summary>
/// <remarks>
/// No pages are merged from two sides of a switch, or of a catch-up's end. A replica withholds a page if either
/// happened while it read that page, and the current owners are then asked for the keys after the last merged one.
/// </remarks>
internal sealed class RangeCoordinator : UntypedActor
{
    private RangePlan _plan;
    private readonly RangeEntities _request;
    private readonly int _chunkSize;
    private readonly ListingBudget? _budget;
    private RangeMerge _merge;
    private readonly long _now;
    private PageRounds _pages = null!;

    /// <summary>The range goes on after this key, which may be a deleted one; null = at its start.</summary>
    private Key? _last;

    /// <summary>See <see cref="RangeMerge.Next"/>.</summary>
    private Key? _next;

    private int _round;

    /// <summary>See <see cref="RangeChunk.LeftOut"/>. A node stays in it after a recall or a move.</summary>
    private string[] _leftOut = [];

    /// <summary>The actor that waits for a chunk; null = the client is still reading the previous one.</summary>
    private IActorRef? _asker;

    internal RangeCoordinator(RangePlan plan)
    {
        _plan = plan;
        _request = plan.Request;
        _chunkSize = plan.Own.Settings.ChunkSize;
        _now = plan.ExpiryTime;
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
            case ReplicaAnswer answer when IsAwaited(answer.Round) && (answer.IsMoved || _plan.IsOutdated):
                Move();
                break;
            case ReplicaAnswer answer when IsAwaited(answer.Round):
                _pages.Take(answer);
                OnPages();
                break;
            case PageRounds.Late late when IsAwaited(late.Round):
                _pages.Take(late);
                OnPages();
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
            case ReceiveTimeout or ReplicaAnswer or PageRounds.Late:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => _pages?.Cancel();

    private bool IsAwaited(int round) => round == _round && _pages.IsOpen;

    /// <summary>Like a read below a majority, a local range ignores intents.</summary>
    private RangeMerge NewMerge(long limit) =>
        new(_plan.Sources.Length, limit, _now, _budget, _request.Listing?.Folders)
        {
            Intents = _request.IsCluster && _plan.Quorum.IsMajority
                ? new(_request.Listing is { KeysOnly: true }) { MaxKeys = _plan.Own.Limits.ResolvedIntents }
                : null,
        };

    private void Begin()
    {
        _pages = new PageRounds(Context, _plan, _merge, _now);
        AskForPages();
    }

    /// <summary>The keys have moved: asks the current ring's nodes anew, behind what was handed out.</summary>
    private void Move()
    {
        _pages.Cancel();
        _plan = _plan.Renewed();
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
        _pages.Begin(_round, _last, timeout);
    }

    private void OnPages()
    {
        if (_pages.Failure is { } reply)
        {
            Fail(reply);
        }
        else if (!_pages.IsOpen)
        {
            // Send even an empty chunk: the asker needs a sign of life, and may have gone away.
            HandOut(TakeChunk());
        }
    }

    private void ResolveIntents(IReadOnlyList<Key> keys)
    {
        var self = Self;
        var until = Context.System.Scheduler.MonotonicClock + _request.Timeout;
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
        _last = _merge.Last ?? _last;
        _next = _merge.Next ?? _next;
        var isLast = _merge.IsDone;
        var nodes = _request.IsCluster ? _plan.Sources.Length : 0;
        var scanned = _request.IsCluster ? _pages.Scanned : 0;
        var next = isLast && !_merge.HasEnded ? _next : null;
        _leftOut = [.. _leftOut.Union(_pages.LeftOut)];
        return new RangeChunk(entries, isLast, Self, scanned, nodes) { Next = next, Sizes = sizes, LeftOut = _leftOut };
    }

    private void HandOut(RangeChunk chunk)
    {
        _asker!.Tell(chunk, Self);
        _asker = null;
        if (chunk.IsLast)
            Context.Stop(Self);
    }

    private sealed record IntentsRead(IReadOnlyList<Key> Keys, ClientReply Reply);
}
