using KvNode.Lifecycle;
using KvNode.Peers;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace KvNode.Telemetry;

/// <summary>
/// Exports metrics and traces to a collector. The OpenTelemetry assemblies load only when the export begins.
/// </summary>
internal static class OtlpExport
{
    /// <summary>In milliseconds: a collector that does not answer must not hold up the end of the node.</summary>
    private const int TimeoutMs = 2_000;

    /// <summary>Exports until the actor system terminates, then flushes.</summary>
    /// <param name="endpoint">The collector's base URL, without the OTLP paths.</param>
    /// <param name="self">The node that sends.</param>
    public static void Begin(NodeContext node, Uri endpoint, double traceShare, Peer self)
    {
        var log = node.Loggers.CreateLogger(typeof(OtlpExport));
        var forMetrics = OtlpTarget.Of(endpoint, "metrics", Environment.GetEnvironmentVariable);
        var forTraces = OtlpTarget.Of(endpoint, "traces", Environment.GetEnvironmentVariable);
        var resource = ResourceBuilder.CreateDefault().AddService(
            "akka-kv", serviceVersion: Build.Version, serviceInstanceId: self.Member.Address);
        var metrics = Sdk.CreateMeterProviderBuilder()
            .SetResourceBuilder(resource)
            .AddMeter(TelemetryStartup.MeterName, "Microsoft.AspNetCore.Server.Kestrel", "System.Runtime")
            .AddOtlpExporter(options => SendTo(options, forMetrics, log))
            .Build();
        var traces = Sdk.CreateTracerProviderBuilder()
            .SetResourceBuilder(resource)
            .AddSource(Spans.SourceName)
            .SetSampler(new ParentBasedSampler(new TraceIdRatioBasedSampler(traceShare)))
            .AddOtlpExporter(options => SendTo(options, forTraces, log))
            .Build();
        node.System.RegisterOnTermination(() =>
        {
            traces.Shutdown(TimeoutMs);
            metrics.Shutdown(TimeoutMs);
            traces.Dispose();
            metrics.Dispose();
        });
    }

    private static void SendTo(OtlpExporterOptions options, OtlpTarget target, ILogger log)
    {
        options.Protocol = OtlpExportProtocol.HttpProtobuf;
        options.Endpoint = target.Url;
        options.Headers = null;
        options.TimeoutMilliseconds = TimeoutMs;
        var createClient = options.HttpClientFactory;
        options.HttpClientFactory = () => new HttpClient(new OtlpHandler(target, createClient(), log))
        {
            Timeout = TimeSpan.FromMilliseconds(TimeoutMs),
        };
    }
}
