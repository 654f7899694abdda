using KvHttp.Batches;
using KvHttp.Load;
using KvHttp.Metrics;
using KvHttp.Reports;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvHttp.Watches;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace KvHttp;

/// <summary>Maps each path to its route, and to the policies that its requests must pass.</summary>
internal sealed class Routes(WebApplication application, HttpSettings settings, ILogger log)
{
    private readonly RequestRunner _runner = new(settings, log);

    public void Map(NodeParts node, CancellationToken stopping)
    {
        var (gate, discards) = (new EntityGate(settings, node.Front, log), new DiscardPace(settings));
        var entity = new EntityRoute(settings, gate, node.Memory, discards, node.QueueResponse);
        var batch = new BatchRoute(settings, gate, node.Memory, discards, node.Meter, log);
        var range = new RangeRoute(settings, node.Front, node.Memory, log);
        var keys = new KeysRoute(settings, node.Front, node.Memory, log);
        var admin = new AdminRoute(settings, node.Reporter, node.Health, log);
        var watch = new WatchRoute(settings, node.Front, node.Memory, log, stopping);
        var health = new HealthRoute(settings, node.Health);
        var metrics = new MetricsRoute(application.Services.GetRequiredService<MeterReader>());
        var limited = LimitOfClients();

        application.UseRouting();
        Map("/v0/entity", RoutePolicies.PlainOrChunked(limited(entity.HandleAsync)));
        Map("/v0/batch", RoutePolicies.PlainOrChunked(limited(batch.HandleAsync)));
        Map("/v0/entities", RoutePolicies.PlainOrChunked(limited(RoutePolicies.GetOrHead(range.HandleAsync))));
        Map("/v0/keys", RoutePolicies.PlainOrChunked(limited(RoutePolicies.GetOrHead(keys.HandleAsync))));
        Map(ServerEvents.Route, RoutePolicies.PlainOrChunked(limited(RoutePolicies.GetOrHead(watch.HandleAsync))));
        Map("/v0/cluster", RoutePolicies.GetOrHead(admin.ClusterAsync));
        Map("/v0/replicas", RoutePolicies.GetOrHead(admin.ReplicasAsync));
        Map("/health/live", RoutePolicies.GetOrHead(health.LiveAsync));
        Map("/health/ready", RoutePolicies.GetOrHead(health.ReadyAsync));
        Map("/metrics", RoutePolicies.GetOrHead(metrics.HandleAsync));
        foreach (var (path, file) in WebFiles.Load())
            Map(path, RoutePolicies.GetOrHead(file.HandleAsync));
        // A fallback route would be a candidate for every path, and allocate for each request.
        application.Run(RefuseAsync);
    }

    /// <summary>
    /// Maps the exact path only: routing would also match <c>/V0/Entity</c> and <c>/v0/entity/</c>. The short circuit
    /// skips the rest of the middleware pipeline.
    /// </summary>
    private void Map(string path, Func<HttpContext, ValueTask> route) => application
        .Map(path, context => context.Request.Path.Value == path
            ? _runner.RunAsync(context, path, route)
            : RefuseAsync(context))
        .ShortCircuit();

    private Task RefuseAsync(HttpContext context) => _runner.RunAsync(context, path: null, static context =>
    {
        if (context.Request.Path.HasValue)
            return context.RefuseAsync(Problems.NoSuchRoute(context.Request.Path.Value));
        // The bytes after a refused CONNECT may be tunnel data, not a request.
        context.CloseAfterwards();
        return context.RefuseAsync(Problems.NoPath);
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
