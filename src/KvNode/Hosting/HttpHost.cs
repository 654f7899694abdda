using System.Net;
using Akka.Actor;
using KvHttp;
using KvHttp.Settings;
using KvNode.Lifecycle;
using KvNode.Requests;
using KvNode.Settings;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>Starts the HTTP listener that a node's configuration describes.</summary>
internal static class HttpHost
{
    /// <summary>It only ends its children.</summary>
    private static readonly TimeSpan FrontTimeout = TimeSpan.FromSeconds(2);

    public static Task<KvHttpServer> StartAsync(
        NodeSettings settings, Replication replication, NodeParts node, ILoggerFactory loggers) =>
        KvHttpServer.StartAsync(SettingsOf(settings, replication), node, loggers);

    /// <summary>Where other machines' clients find the listener, too, if it listens to them.</summary>
    public static string UrlOf(KvHttpServer server, NodeSettings settings) =>
        IPAddress.TryParse(new Uri(server.Urls[0]).IdnHost, out var address)
        && (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any))
            ? $"http://{settings.Host}:{server.Port}"
            : server.Urls[0];

    /// <summary>
    /// Ends the front after the listener: what its last requests have not brought to a replica becomes hints, which are
    /// handed over next.
    /// </summary>
    public static void StopFront(ActorSystem system, IActorRef front) => NodeStop.Of(system).Add(
        StopPhase.EndRequests, "front", FrontTimeout, () => front.GracefulStop(FrontTimeout));

    private static HttpSettings SettingsOf(NodeSettings settings, Replication replication)
    {
        var http = settings.Http;
        return new HttpSettings
        {
            NodesInRing = () => replication.Ring.Members.Length,
            TimeProvider = replication.Time,
            DefaultFrom = settings.Replication.DefaultFrom,
            DefaultTimeout = settings.Replication.Deadline,
            Host = http.Host,
            Port = http.Port,
            MaxValueSize = http.MaxValueSize,
            MaxTimeout = http.MaxTimeout,
            MaxInFlight = http.MaxInFlight,
            OverloadWait = http.OverloadWait,
            MaxInFlightPerClient = http.MaxInFlightPerClient,
            RetryAfter = http.RetryAfter,
            RangePageTimeout = settings.Range.PageTimeout,
            RangeIdleTimeout = settings.Range.IdleTimeout,
            ReportTimeout = settings.Admin.ReportTimeout,
            MaxConnections = http.MaxConnections,
            MaxRequestLineSize = http.MaxRequestLineSize,
            MaxHeadersSize = http.MaxHeadersSize,
            HeadersTimeout = http.HeadersTimeout,
            KeepAliveTimeout = http.KeepAliveTimeout,
            IdleStopTimeout = settings.IdleStopTimeout,
            MinDataRate = http.MinDataRate,
            MinDataRateGrace = http.MinDataRateGrace,
            ServerTiming = http.ServerTiming,
        };
    }
}
