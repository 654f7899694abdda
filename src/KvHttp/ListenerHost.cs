using System.Diagnostics;
using System.Diagnostics.Metrics;
using KvHttp.Access;
using KvHttp.Audit;
using KvHttp.Connections;
using KvHttp.Logging;
using KvHttp.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace KvHttp;

/// <summary>The web application behind a listener, without its routes.</summary>
internal static class ListenerHost
{
    /// <summary>
    /// Uses the empty builder: the others read environment variables and <c>appsettings.json</c>, but a node has its
    /// own configuration.
    /// </summary>
    public static WebApplication Build(
        HttpSettings settings, BoundPorts ports, OpenConnections connections, NodeParts node, ILoggerFactory loggers)
    {
        var meter = new RequestMeter(settings.TimeProvider, node.Traffic, node.Meter);
        var log = loggers.CreateLogger<KvHttpServer>();
        var limit = new ConnectionLimit(settings, node.Meter, log);
        var ring = new RingName(node.Ring.Identity);
        var slips = new SlipRecorder(settings.TimeProvider, node.Meter, log);
        var auditor = new Auditor(settings, loggers);
        var kestrel = new KestrelConfiguration(
            settings, ports, connections, limit,
            () => new Exchange(settings, meter, slips, connections, ring, auditor));
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore();
        builder.Services
            .AddRoutingCore()
            .RemoveAll<IConnectionListenerFactory>()
            .AddSingleton<SocketTransportFactory>()
            .AddSingleton<IConnectionListenerFactory>(services =>
                new LimitedTransport(SocketsOf(services, node, settings.TimeProvider), limit, settings.TimeProvider))
            .Configure<RouteOptions>(options => options.SuppressCheckForUnhandledSecurityMetadata = true)
            .Configure<KestrelServerOptions>(kestrel.Configure)
            .Configure<SocketTransportOptions>(kestrel.Configure)
            // KvHttpServer.StopAsync passes its own deadline.
            .Configure<HostOptions>(options => options.ShutdownTimeout = Timeout.InfiniteTimeSpan)
            .AddSingleton<IHostLifetime, NodeLifetime>()
            .AddSingleton<ILoggerFactory>(new HostLoggers(loggers, hidesInput: settings.Secure is not null))
            .AddSingleton<DiagnosticSource>(new RefusedByKestrel(settings, ring))
            .AddSingleton(services => ReaderOf(node.Meter, services.GetRequiredService<IMeterFactory>()));
        // Every node has the same metrics, secured or not.
        var refusals = new AccessRefusals(settings, node.Meter, log);
        if (settings.Secure is { } secure)
            builder.Services.AddRoles(secure, refusals);
        return builder.Build();
    }

    private static IConnectionListenerFactory SocketsOf(IServiceProvider services, NodeParts node, TimeProvider time) =>
        node.NextLoop is { } nextLoop
            ? new LoopTransport(
                services.GetRequiredService<IOptions<SocketTransportOptions>>().Value,
                services.GetRequiredService<IMemoryPoolFactory<byte>>(), nextLoop, time)
            : services.GetRequiredService<SocketTransportFactory>();

    /// <summary>
    /// Selects this node's meters and the runtime's, since a process may run several nodes. Skips those that would
    /// record each request: <see cref="RequestMeter"/> measures requests instead.
    /// </summary>
    private static MeterReader ReaderOf(Meter node, IMeterFactory host) => new(meter =>
        meter == node
        || meter.Name == "System.Runtime"
        || (meter.Scope == host
            && meter.Name is not ("Microsoft.AspNetCore.Hosting" or "Microsoft.AspNetCore.Routing"
                or "Microsoft.AspNetCore.Authentication" or "Microsoft.AspNetCore.Authorization")));

    /// <summary>
    /// Leaves starting and stopping the listener to the node. The default lifetime would stop it at the first signal.
    /// </summary>
    private sealed class NodeLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
