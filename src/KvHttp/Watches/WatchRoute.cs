using KvHttp.Access;
using KvMessages.Access;

namespace KvHttp.Watches;

/// <summary><c>/v0/watch</c>: a long poll on a key, or a stream of a prefix's changes.</summary>
internal sealed class WatchRoute(
    HttpSettings settings, LiveRing ring, GrantCheck grants, IActorRef front, Admission admission, ILogger log,
    CancellationToken stopping)
{
    /// <summary>A watch's connection is never idle, so watches alone could lock all other clients out.</summary>
    private readonly Ceiling _watches = new(
        settings.MaxConnections / 2,
        $"the node has reached its limit of {settings.MaxConnections / 2} open watches, half of its connection limit");

    /// <summary>Their views take turns on one hidden key, where no crowd may hold up those of a higher rank.</summary>
    private readonly Dictionary<ViewRank, Ceiling> _followers = Enum.GetValues<ViewRank>().ToDictionary(
        rank => rank,
        _ => new Ceiling(ViewRequest.MaxOpen, $"the node has reached its limit of {ViewRequest.MaxOpen} backups"));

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

        await WithinAsync(_watches, context, () => request is WatchPrefix { FollowerRank: not null }
            ? WithinAsync(_followers[rank], context, () => WatchAsync(context, query, request))
            : WatchAsync(context, query, request!));
    }

    /// <summary>A key and a prefix of the same text need the same grant. A resume token selects no keys.</summary>
    private static Func<ApiKey, bool> MayRead(Key? watched) => caller => caller.MayRead(KeyPrefix.Of(watched));

    private async Task WithinAsync(Ceiling ceiling, HttpContext context, Func<Task> watch)
    {
        if (!ceiling.TryTake(1))
        {
            await context.RefuseAsync(Unavailable(ceiling.WhyFull));
            return;
        }

        try
        {
            await watch();
        }
        finally
        {
            ceiling.Return(1);
        }
    }

    private async Task WatchAsync(HttpContext context, WatchQuery query, WatchRequest request)
    {
        Exchange.Of(context).Slot.BeginWatch();
        using var permit = grants.Follow(context, MayRead(query.Key));
        await (request is WatchKey poll
            ? PollAsync(context, poll, permit)
            : StreamAsync(context, query, request, permit));
    }

    private ProblemDocument? WhyUnavailable()
    {
        if (ring.Nodes() < 1)
            return Problems.NotReady("the node has not loaded its ring yet", settings.RetryAfter);
        return stopping.IsCancellationRequested ? Unavailable(OpenWatch.Stopping) : null;
    }

    private ProblemDocument Unavailable(string reason) =>
        Problems.Unavailable(reason, settings.RetryAfter, isWrite: false);

    /// <summary>
    /// Reads the key once more if its value did not fit, after waiting for the memory. Likewise if the client has
    /// closed its side: it has most likely gone, but it may still read, so it gets a true answer.
    /// </summary>
    private async Task PollAsync(HttpContext context, WatchKey poll, ReadPermit? permit)
    {
        var timeout = poll.Wait + poll.Timeout;
        var giveUp = Exchange.Of(context).Slot.InputClosed;
        var lacked = 0L;
        while (true)
        {
            using var watch = new OpenWatch(poll, front, admission.Memory, settings, log, permit, stopping, giveUp);
            var lease = watch.Request.Memory!;
            var left = timeout - settings.TimeProvider.GetElapsedTime(Exchange.Of(context).BeganAt);
            lease.CanWait = left > TimeSpan.Zero;
            var pass = lacked == 0
                ? default
                : await admission.Room.EnterAsync(new(MemoryUse.WokenPoll, lease, lacked), Requester.Of(context), left);
            var reply = pass.Refusal is { } reason
                ? new Unavailable(reason, settings.RetryAfter)
                : await watch.FirstAsync(poll.Wait + poll.Timeout);
            if (!lease.MustRestart(reply) && await TryAnswerAsync(context, poll, watch, reply))
                return;
            poll = poll with { Wait = TimeSpan.Zero };
            giveUp = CancellationToken.None;
            lacked = lease.Lacked;
        }
    }

    private async Task<bool> TryAnswerAsync(HttpContext context, WatchKey poll, OpenWatch watch, ClientReply? reply)
    {
        if (watch.Refusal is { } refusal)
        {
            await context.RefuseAsync(refusal);
            return true;
        }

        if (reply is null && !stopping.IsCancellationRequested)
            return false;
        if (reply is null or Unchanged)
        {
            if (poll.Seen is { } seen)
                context.Response.Headers.ETag = EntityTag.Of(seen);
            context.Send(304, contentLength: null);
            return true;
        }

        using var transfer = watch.BeginTransfer((reply as Found)?.Entry.Value.Length ?? 0, context);
        await EntityReply.WriteAsync(context, poll, reply, settings.TimeProvider);
        return true;
    }

    private async Task StreamAsync(HttpContext context, WatchQuery query, WatchRequest request, ReadPermit? permit)
    {
        using var watch = new OpenWatch(
            request, front, admission.Memory, settings, log, permit, stopping, Exchange.Of(context).Slot.InputClosed);
        await new EventStream(context, watch, query, settings, log, stopping).RunAsync();
    }
}
