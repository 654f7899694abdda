using Akka.Actor;
using KvHttp.Access;
using KvHttp.Load;
using KvHttp.Queries;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvMessages;
using KvMessages.Access;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvHttp.Watches;

/// <summary>
/// <c>/v0/watch</c>: a long poll on a key, or a stream of a prefix's changes. Watches bypass the
/// <see cref="LoadGate"/>, which would mistake their waiting for overload.
/// </summary>
internal sealed class WatchRoute(
    HttpSettings settings, GrantCheck grants, IActorRef front, MemoryBudget memory, ILogger log,
    CancellationToken stopping)
{
    private static readonly ParameterError BadSeen =
        new("seen", "seen must be the version that you have (its ETag: 16 hexadecimal digits), or none");

    /// <summary>A watch's connection is never idle, so watches alone could lock all other clients out.</summary>
    private readonly Admission _connections = new(settings.MaxConnections / 2);

    public async ValueTask HandleAsync(HttpContext context)
    {
        var problem = Check(context.Request, out var query, out var seen)
            ?? grants.Check(context, MayRead(query.Key)) ?? Admit();
        if (problem is not null)
        {
            await context.RefuseAsync(problem);
            return;
        }

        try
        {
            using var permit = grants.Follow(context, MayRead(query.Key));
            await (query.IsStream ? StreamAsync(context, query, permit) : PollAsync(context, query, seen, permit));
        }
        finally
        {
            _connections.Leave();
        }
    }

    /// <summary>A key and a prefix of the same text need the same grant. A resume token selects no keys.</summary>
    private static Func<ApiKey, bool> MayRead(Key? watched) => caller => caller.MayRead(KeyPrefix.Of(watched));

    private ProblemDocument? Check(HttpRequest request, out WatchQuery query, out Version? seen)
    {
        seen = null;
        if (WatchQuery.Parse(request.QueryString.Value, settings.MaxWatchWait, out query) is { } malformed)
            return Problems.BadParameter(malformed);
        if (query.IsStream || query.Seen is "none")
            return null;
        seen = EntityTag.ParseVersion(query.Seen);
        return seen is null ? Problems.BadParameter(BadSeen) : null;
    }

    /// <returns>Null if the watch has entered <see cref="_connections"/>.</returns>
    private ProblemDocument? Admit()
    {
        if (settings.NodesInRing() < 1)
            return Problems.NotReady("the node has not loaded its ring yet", settings.RetryAfter);
        if (stopping.IsCancellationRequested)
            return Problems.Unavailable(OpenWatch.Stopping, settings.RetryAfter, isWrite: false);
        return _connections.TryEnter() ? null : Problems.Unavailable(
            $"the node has reached its limit of {_connections.Limit} open watches, half of its connection limit",
            settings.RetryAfter, isWrite: false);
    }

    private async Task PollAsync(HttpContext context, WatchQuery query, Version? seen, ReadPermit? permit)
    {
        var poll = new WatchKey(query.Key!, seen, query.Wait ?? settings.DefaultWatchWait, settings.WatchTimeout);
        // A client that has closed its side has most likely gone. But it may still read, so it gets a true answer.
        if (!await TryAnswerAsync(context, poll, permit, Exchange.Of(context).Slot.InputClosed))
            await TryAnswerAsync(context, poll with { Wait = TimeSpan.Zero }, permit, CancellationToken.None);
    }

    private async Task<bool> TryAnswerAsync(
        HttpContext context, WatchKey poll, ReadPermit? permit, CancellationToken giveUp)
    {
        using var watch = new OpenWatch(poll, front, memory, settings, log, permit, stopping, giveUp);
        var reply = await watch.FirstAsync(poll.Wait + poll.Timeout);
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

    private async Task StreamAsync(HttpContext context, WatchQuery query, ReadPermit? permit)
    {
        // EventSource keeps its URL when it reconnects, so the header has the newer token.
        var resume = ServerEvents.LastId(context.Request) ?? query.Resume;
        using var watch = new OpenWatch(
            new WatchPrefix(query.Key, resume, settings.WatchTimeout), front, memory, settings, log, permit, stopping,
            Exchange.Of(context).Slot.InputClosed);
        await new EventStream(context, watch, query, settings, log, stopping).RunAsync();
    }
}
