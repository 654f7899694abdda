using System.Diagnostics.Metrics;
using System.Globalization;
using KvHttp.Audit;
using KvHttp.Batches;
using KvHttp.Connections;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Traffic;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvSimulation.Listening;

/// <summary>Makes what Kestrel would give a route: each client's request, on a connection that never closes.</summary>
internal sealed class RequestContexts(HttpSettings settings, ILoggerFactory loggers)
{
    private readonly Dictionary<string, HttpContext> _contexts = [];

    /// <summary>A disposed meter publishes no instrument, and so keeps no node alive.</summary>
    public static Meter NoMeter { get; } = DisposedMeter();

    public ILogger Log { get; } = loggers.CreateLogger(nameof(KvHttp));

    public HttpContext Of(string client) => _contexts.GetValueOrDefault(client) ?? (_contexts[client] = Open(client));

    /// <summary>A request with <c>Kv-Not-After</c>, on a connection of its own.</summary>
    public HttpContext Until(string client, long deadline)
    {
        var context = Open(client);
        context.Request.Headers[BatchExpiry.Header] = deadline.ToString(CultureInfo.InvariantCulture);
        return context;
    }

    private static Meter DisposedMeter()
    {
        var meter = new Meter("simulated listener");
        meter.Dispose();
        return meter;
    }

    private DefaultHttpContext Open(string client)
    {
        var time = settings.TimeProvider;
        var connection = new DefaultConnectionContext(client) { ConnectionClosed = CancellationToken.None };
        var slot = new ConnectionSlot(connection, new ConnectionLimit(settings, NoMeter, Log), time);
        var exchange = new Exchange(
            settings, new RequestMeter(time, new TrafficRecorder(time), NoMeter),
            new SlipRecorder(time, NoMeter, Log), new OpenConnections(),
            new RingName(settings.RingIdentity), new Auditor(settings, loggers));
        connection.Features.Set(slot);
        _ = Exchange.Each(() => exchange)(static _ => Task.CompletedTask)(connection);

        var context = new DefaultHttpContext();
        context.Features.Set(exchange);
        exchange.Begin(context, route: null);
        slot.BeginRequest(apiKey: client);
        return context;
    }
}
