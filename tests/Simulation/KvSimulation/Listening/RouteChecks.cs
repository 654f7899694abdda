using KvHttp.Access;
using KvHttp.Batches;
using KvHttp.Prefixes;
using KvHttp.Queries;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvHttp.Traffic;
using KvHttp.Transactions;
using KvHttp.Watches;
using KvSimulation.Clients;
using Microsoft.AspNetCore.Http;

namespace KvSimulation.Listening;

/// <summary>
/// Turns the clients' HTTP requests into the node's messages, with the code of the production routes. The simulation
/// makes no such message itself, so none has other options than a real one.
/// </summary>
internal sealed class RouteChecks(HttpSettings settings, LiveRing ring, RequestContexts contexts, MemoryBudget memory)
{
    private readonly EntityCheck _entities = new(settings, ring);

    /// <summary>Reads any request but a batch. The caller returns the message's memory.</summary>
    /// <exception cref="RefusedException">The route refuses the request.</exception>
    public ClientRequest Read(ApiRequest sent)
    {
        var context = contexts.Of(Listener.AnyClient, sent);
        var http = sent.Timeout is { } limit
            ? settings with { RangePageTimeout = limit, WatchTimeout = limit }
            : settings;
        return (sent.Method, sent.Path) switch
        {
            (_, "/v0/entity") => ReadEntity(context, sent),
            (_, "/v0/transaction") => ReadTransaction(context, sent),
            (_, "/v0/view") => ReadView(context),
            (_, "/v0/entities") => ReadRange(context, http),
            (_, "/v0/watch") => ReadWatch(context, http),
            ("GET", "/v0/keys") => ReadPage(context, http),
            ("DELETE", "/v0/keys") => ReadDeletion(context, http),
            _ => throw new ArgumentException($"no route takes {sent}", nameof(sent)),
        };
    }

    /// <inheritdoc cref="Read" path="/exception"/>
    public Batch ReadBatch(string client, ApiRequest sent)
    {
        var context = contexts.Of(client, sent);
        var operations = Parse(new BatchCheck(settings, ring), context, sent);
        var requests = operations.Select(one => one.Options.ToRequest(one.Value, memory.Lease()));
        return new(context, operations, [.. requests]);
    }

    private static void Require(ProblemDocument? refusal)
    {
        if (refusal is not null)
            throw new RefusedException(refusal);
    }

    private static void Require(ParameterError? error) => Require(error is null ? null : Problems.BadParameter(error));

    private static IReadOnlyList<BatchOperation> Parse(BatchCheck check, HttpContext context, ApiRequest sent)
    {
        Require(check.Check(context.Request, out var head));
        Require(check.NewParser(head.Common).Parse(sent.Body!, head.Charset, out var operations));
        return operations;
    }

    private RangeEntities ReadRange(HttpContext context, HttpSettings http)
    {
        Require(new RangeCheck(http, ring).Check(context, out var request, out _));
        return request!;
    }

    private RangeEntities ReadPage(HttpContext context, HttpSettings http)
    {
        Require(KeysQuery.Parse(context.Request.QueryString.Value, http.MaxListingLimit, out var query));
        Require(context.Warn(query.Ignored));
        return KeysRoute.RequestOf(query, ring.Copies(), http);
    }

    private RangeEntities ReadDeletion(HttpContext context, HttpSettings http)
    {
        Require(DeletionQuery.Parse(context.Request.QueryString.Value, http.MaxListingLimit, out var query));
        Require(_entities.Resolve(Operation.Delete, default, out var delete));
        return DeletionRoute.ListingOf(query, delete, http);
    }

    private ClientRequest ReadEntity(HttpContext context, ApiRequest sent)
    {
        Require(_entities.Check(context, out var options));
        return EntityRoute.RequestOf(options, sent.Body, memory.Lease());
    }

    private TransactionRequest ReadTransaction(HttpContext context, ApiRequest sent)
    {
        var operations = Parse(new TransactionCheck(settings, ring), context, sent);
        var timeout = operations[0].Options.Timeout;
        return TransactionRunner.RequestOf(context, operations, memory.Lease(), timeout, settings);
    }

    private ViewRequest ReadView(HttpContext context)
    {
        var needsId = context.Request.Method is not "POST";
        Require(ViewQuery.Parse(context.Request.QueryString.Value, needsId, settings.MaxTimeout, out var query));
        Require(_entities.Resolve(Operation.Get, default, out var usual));
        return ViewRoute.RequestOf(context, query, usual, GrantCheck.AllowAll, settings);
    }

    private WatchRequest ReadWatch(HttpContext context, HttpSettings http)
    {
        var rank = GrantCheck.AllowAll.RankOf(context);
        Require(WatchCheck.Check(context.Request, http, rank, out var query, out var request));
        Require(context.Warn(query.Ignored));
        return request! with { Memory = memory.Lease() };
    }

    /// <param name="Requests">The operations as messages, for the checkers. The runner makes its own.</param>
    internal sealed record Batch(
        HttpContext Context, IReadOnlyList<BatchOperation> Operations, IReadOnlyList<ClientRequest> Requests);

    /// <summary>Unless the ring has just shrunk, a planner has drawn a request that no client may send.</summary>
    internal sealed class RefusedException(ProblemDocument problem)
        : Exception($"a route has refused a request with {problem.Status}: {problem.Detail}")
    {
        public bool IsOfReplicas => problem.Parameter is "from";
    }
}
