using System.Diagnostics.Metrics;
using KvHttp.Access;
using KvHttp.Batches;
using KvHttp.Logging;
using KvHttp.Metrics;
using KvHttp.Prefixes;
using KvHttp.Reports;
using KvHttp.Transactions;
using KvHttp.Watches;
using KvMessages.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace KvHttp;

/// <summary>Maps each path to its route, and to the policies that its requests must pass.</summary>
internal sealed class Routes(WebApplication application, HttpSettings settings, ILogger log)
{
    private readonly RequestRunner _runner = new(settings, log);
    private Func<HttpContext, ValueTask>? _entity;

    public void Map(NodeParts node, int httpsPort, CancellationToken stopping)
    {
        application.Use(RouteThreads.Choose);
        application.Use(SkipRouting);
        application.UseRouting();
        var grants = settings.Secure is { } secure ? UseAccessControl(secure, httpsPort) : GrantCheck.AllowAll;
        var ring = node.Ring;
        var admission = new Admission(settings, ring, node.Memory, node.OnRefused, stopping);
        AddMetrics(node.Meter, admission);
        var check = new EntityCheck(settings, ring);
        var gate = new EntityGate(settings, ring, node.Front, log, node.Deadlines);
        var discards = new DiscardPace(settings);
        var entity = new EntityRoute(settings, grants, check, gate, admission, discards);
        var batches = new BatchRunner(settings, ring, gate, admission, node.Meter, log);
        var batch = new BatchRoute(settings, grants, new BatchCheck(settings, ring), batches, admission, discards);
        var transactions = new TransactionRunner(settings, gate, admission.Windows);
        var transaction =
            new BatchRoute(settings, grants, new TransactionCheck(settings, ring), transactions, admission, discards);
        var view = new ViewRoute(settings, grants, check, gate, admission, log);
        var range = new RangeRoute(settings, ring, grants, node.Front, admission, log);
        var pages = new PageReader(settings, ring, node.Front, admission, log);
        var keys = new KeysRoute(settings, ring, grants, pages, admission);
        var deletion = new DeletionRoute(settings, grants, check, pages, batches, node.Memory, node.Meter);
        var watch = new WatchRoute(settings, ring, grants, node.Front, admission, log, stopping);
        node.Traffic.Load.Watches = watch.Open;
        LogSummaries(node.Traffic);
        var limited = LimitOfClients();

        _entity = OfStore(entity.HandleAsync);
        Map(EntityRoute.Path, _entity).Require(Role.Read);
        MapStore("/v0/batch", batch.HandleAsync).Require(Role.Read);
        MapStore("/v0/transaction", transaction.HandleAsync).Require(Role.Read);
        MapStore("/v0/view", view.HandleAsync).Require(Role.Read);
        MapStore("/v0/entities", RoutePolicies.GetOrHead(range.HandleAsync)).Require(Role.Read);
        MapStore("/v0/keys", RoutePolicies.ReadOrDelete(keys.HandleAsync, deletion.HandleAsync)).Require(Role.Read);
        MapStore(ServerEvents.Route, RoutePolicies.GetOrHead(watch.HandleAsync)).Require(Role.Read);
        MapOthers(node, grants);
        // A fallback route would be a candidate for every path, and allocate for each request.
        application.Run(RefuseAsync);

        IEndpointConventionBuilder MapStore(string path, Func<HttpContext, ValueTask> route) =>
            Map(path, OfStore(route));

        Func<HttpContext, ValueTask> OfStore(Func<HttpContext, ValueTask> route) =>
            RoutePolicies.OwnRing(RoutePolicies.PlainOrChunked(limited(route)));
    }

    /// <summary>
    /// Maps the exact path only: routing would also match <c>/V0/Entity</c> and <c>/v0/entity/</c>. The short circuit
    /// skips the rest of the middleware pipeline, access control included. A route that states no role needs admin.
    /// </summary>
    public IEndpointConventionBuilder Map(string path, Func<HttpContext, ValueTask> route)
    {
        var endpoint = application.Map(path, context => context.Request.Path.Value == path
            ? _runner.RunAsync(context, path, route)
            : RefuseAsync(context));
        return settings.Secure is null ? endpoint.ShortCircuit() : endpoint;
    }

    private static void AddMetrics(Meter meter, Admission admission)
    {
        meter.CreateObservableUpDownCounter(
            "kv.requests.waiting", () => admission.Waiting, "{request}", "Requests waiting for admission.");
        meter.CreateObservableGauge<long>(
            "kv.admission.window",
            () => [SizeOf("reads", admission.Windows.Reads), SizeOf("writes", admission.Windows.Writes)],
            "By",
            "The cost of the reads or writes that the node admits at a time.");

        static Measurement<long> SizeOf(string name, WindowGroup window) =>
            new(window.Size, new KeyValuePair<string, object?>("window", name));
    }

    private void LogSummaries(TrafficRecorder traffic)
    {
        var summary = new SlowSummary(settings, log);
        traffic.Slow.Added += summary.Add;
        application.Lifetime.ApplicationStopped.Register(summary.Dispose);
    }

    /// <summary>The routes that reach no coordinator.</summary>
    private void MapOthers(NodeParts node, GrantCheck grants)
    {
        var admin = new AdminRoute(settings, grants, node.Reporter, node.Health, log);
        var health = new HealthRoute(settings, node.Ring, node.Health);
        var metrics = new MetricsRoute(application.Services.GetRequiredService<MeterReader>());
        Map("/v0/cluster", RoutePolicies.GetOrHead(admin.ClusterAsync)).Require(Role.Monitor);
        Map("/v0/replicas", RoutePolicies.GetOrHead(admin.ReplicasAsync)).Require(Role.Read);
        Map("/v0/top", RoutePolicies.GetWithoutQuery(admin.TopAsync)).Require(Role.Admin);
        Map("/v0/slow", RoutePolicies.GetWithoutQuery(admin.SlowAsync)).Require(Role.Admin);
        Map("/v0/ring", RoutePolicies.GetWithoutQuery(new RingRoute(node.Share).HandleAsync)).Require(Role.Read);
        Map("/v0/access", RoutePolicies.GetWithoutQuery(new AccessRoute(grants).HandleAsync)).Require(Role.Any);
        Map("/health/live", RoutePolicies.GetWithoutQuery(health.LiveAsync)).AllowAnonymous();
        Map("/health/ready", RoutePolicies.GetOrHead(health.ReadyAsync)).AllowAnonymous();
        Map("/metrics", RoutePolicies.GetWithoutQuery(metrics.HandleAsync)).Require(Role.Monitor);
        foreach (var (path, file) in WebFiles.Load())
            Map(path, RoutePolicies.GetWithoutQuery(file.HandleAsync)).AllowAnonymous();
    }

    /// <summary>Most requests are for an entry. Without access control, they need nothing of the routing.</summary>
    private RequestDelegate SkipRouting(RequestDelegate next) => settings.Secure is not null
        ? next
        : context => context.Request.Path.Value == EntityRoute.Path
            ? _runner.RunAsync(context, EntityRoute.Path, _entity!)
            : next(context);

    private GrantCheck UseAccessControl(SecureSettings secure, int httpsPort)
    {
        application.UseRoles(secure, httpsPort);
        application.UseEndpoints(_ => { });
        return new GrantCheck(secure, application.Services.GetRequiredService<AccessRefusals>());
    }

    private Task RefuseAsync(HttpContext context) => _runner.RunAsync(context, path: null, static context =>
    {
        if (context.Request.Path.HasValue)
            return context.RefuseAsync(Problems.NoSuchRoute(context.Request.Path.Value));
        // The bytes after a refused CONNECT may be tunnel data, not a request.
        context.CloseAfterwards();
        return context.RefuseAsync(ProtocolProblems.NoPath);
    });

    /// <summary>Returns a policy whose per-client limit is shared by all routes that use it.</summary>
    private Func<Func<HttpContext, ValueTask>, Func<HttpContext, ValueTask>> LimitOfClients()
    {
        if (settings.MaxInFlightPerClient is not { } requests)
            return route => route;
        var limit = new ClientLimit(settings, requests);
        application.Lifetime.ApplicationStopped.Register(limit.Dispose);
        return limit.On;
    }
}
