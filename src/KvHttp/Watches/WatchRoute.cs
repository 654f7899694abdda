using KvHttp.Access;
using KvMessages.Access;
using KvMessages.Sampling;

namespace KvHttp.Watches;

/// <summary><c>/v0/watch</c>: a long poll on a key, or a stream of a prefix's changes.</summary>
internal sealed class WatchRoute(
    HttpSettings settings, LiveRing ring, GrantCheck grants, IActorRef front, Admission admission, ILogger log,
    CancellationToken stopping)
{
    private readonly WatchPlaces _watches = PlacesOf(settings, log);

    /// <summary>Their views take turns on one hidden key, where no crowd may hold up those of a higher rank.</summary>
    private readonly Dictionary<ViewRank, WatchPlaces> _followers = Enum.GetValues<ViewRank>().ToDictionary(
        rank => rank, _ => new WatchPlaces(ViewRequest.MaxOpen, "backups", settings.TimeProvider, log));

    public IOpenWatches Open => _watches;

    public async ValueTask HandleAsync(HttpContext context)
    {
        var rank = grants.RankOf(context);
        var problem = WatchCheck.Check(context.Request, settings, rank, out var query, out var request)
            ?? context.Warn(query.Ignored) ?? grants.Check(context, MayRead(query.Key)) ?? WhyUnavailable();
        if (problem is not null)
        {
            await context.RefuseAsync(problem);
            return;
        }

        using var place = new WatchPlace(context, request is WatchPrefix { FollowerRank: not null }, stopping);
        // A follower that is refused must not have ended another watch first.
        WatchPlaces[] limits = place.IsFollower ? [_followers[rank], _watches] : [_watches];
        try
        {
            if (Array.Find(limits, limit => !limit.TryTake(place)) is { } full)
                await context.RefuseAsync(Unavailable(full.WhyFull));
            else
                await WatchAsync(context, query, request!, place);
        }
        finally
        {
            Array.ForEach(limits, limit => limit.Return(place));
        }
    }

    /// <summary>A watch's connection is never idle, so watches alone could lock all other clients out.</summary>
    private static WatchPlaces PlacesOf(HttpSettings settings, ILogger log) =>
        settings.MaxConnections / 2 is var half && half < settings.MaxWatches
            ? new(half, "open watches, half of its connection limit", settings.TimeProvider, log)
            : new(settings.MaxWatches, "open watches (kv.watch.max-open)", settings.TimeProvider, log);

    /// <summary>A key and a prefix of the same text need the same grant. A resume token selects no keys.</summary>
    private static Func<ApiKey, bool> MayRead(Key? watched) => caller => caller.MayRead(KeyPrefix.Of(watched));

    private async Task WatchAsync(HttpContext context, WatchQuery query, WatchRequest request, WatchPlace place)
    {
        Exchange.Of(context).Slot.BeginWatch();
        using var permit = grants.Follow(context, MayRead(query.Key));
        await (request is WatchKey poll
            ? PollAsync(context, poll, permit, place)
            : StreamAsync(context, query, request, permit, place));
    }

    private ProblemDocument? WhyUnavailable()
    {
        if (ring.Nodes() < 1)
            return Problems.NotReady("the node has not loaded its ring yet", settings.RetryAfter);
        return stopping.IsCancellationRequested ? Unavailable(WatchPlace.Stopping) : null;
    }

    private ProblemDocument Unavailable(string reason) =>
        Problems.Unavailable(reason, settings.RetryAfter, isWrite: false);

    /// <summary>
    /// Reads the key once more if its value did not fit, after waiting for the memory. Likewise if the client has
    /// closed its side: it has most likely gone, but it may still read, so it gets a true answer.
    /// </summary>
    private async Task PollAsync(HttpContext context, WatchKey poll, ReadPermit? permit, WatchPlace place)
    {
        var timeout = poll.Wait + poll.Timeout;
        var giveUp = Exchange.Of(context).Slot.InputClosed;
        var lacked = 0L;
        while (true)
        {
            using var watch = new OpenWatch(poll, front, admission.Memory, settings, log, permit, place.Ended, giveUp);
            var lease = watch.Request.Memory!;
            var left = timeout - settings.TimeProvider.GetElapsedTime(Exchange.Of(context).BeganAt);
            lease.CanWait = left > TimeSpan.Zero;
            var pass = lacked == 0
                ? default
                : await admission.Room.EnterAsync(new(MemoryUse.WokenPoll, lease, lacked), Requester.Of(context), left);
            var reply = pass.Refusal is { } reason
                ? new Unavailable(reason, settings.RetryAfter)
                : await watch.FirstAsync(poll.Wait + poll.Timeout) ?? Interruption(poll, place);
            if (!lease.MustRestart(reply) && await TryAnswerAsync(context, poll, watch, reply))
                return;
            poll = poll with { Wait = TimeSpan.Zero };
            giveUp = CancellationToken.None;
            lacked = lease.Lacked;
        }
    }

    /// <summary>A poll that does not wait asks for the key's state, so only a read may tell it of no change.</summary>
    /// <returns>Null if the client has closed its side, or has lost its access.</returns>
    private ClientReply? Interruption(WatchKey poll, WatchPlace place) => place.WhyEnded switch
    {
        null => null,
        WatchPlace.Stopping when poll.Wait > TimeSpan.Zero => new Unchanged(),
        var reason => new Unavailable(reason, settings.RetryAfter),
    };

    private async Task<bool> TryAnswerAsync(HttpContext context, WatchKey poll, OpenWatch watch, ClientReply? reply)
    {
        if (watch.Refusal is { } refusal)
        {
            await context.RefuseAsync(refusal);
            return true;
        }

        if (reply is null)
            return false;
        if (reply is Unchanged)
        {
            if (poll.Seen is { } seen)
                context.Response.Headers.ETag = EntityTag.Of(seen);
            context.Send(304, contentLength: null);
            return true;
        }

        var size = (reply as Found)?.Entry.Value.Length ?? 0;
        Exchange.Of(context).Meter.Load.AddPart(context, keys: reply is Found or NotFound ? 1 : 0, size);
        using var transfer = watch.BeginTransfer(size, context);
        await EntityReply.WriteAsync(context, poll, reply, settings.TimeProvider);
        return true;
    }

    private async Task StreamAsync(
        HttpContext context, WatchQuery query, WatchRequest request, ReadPermit? permit, WatchPlace place)
    {
        var closed = Exchange.Of(context).Slot.InputClosed;
        using var watch = new OpenWatch(request, front, admission.Memory, settings, log, permit, place.Ended, closed);
        await new EventStream(context, watch, query, settings, log, place).RunAsync();
    }
}
