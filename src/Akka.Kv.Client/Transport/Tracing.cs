using System.Diagnostics;

namespace Akka.Kv.Client.Transport;

/// <summary>A span for each call, with OpenTelemetry's tags for database clients. Keys and values stay out.</summary>
internal static class Tracing
{
    public const string SourceName = "Akka.Kv.Client";

    private static readonly ActivitySource Source = new(SourceName);

    public static async Task<T> TraceAsync<T>(string operation, Func<Task<T>> call)
    {
        using var activity = Source.StartActivity(operation, ActivityKind.Client);
        activity?.SetTag("db.system.name", "akka_kv").SetTag("db.operation.name", operation);
        try
        {
            return await call().ConfigureAwait(false);
        }
        catch (Exception e) when (activity is not null)
        {
            activity.SetStatus(ActivityStatusCode.Error).SetTag("error.type", e.GetType().FullName);
            if (e is KvException { StatusCode: { } status })
                activity.SetTag("db.response.status_code", $"{(int)status}");
            throw;
        }
    }

    /// <summary>The span ends up with the last node that was asked.</summary>
    public static void Attempting(Activity? activity, Node node)
    {
        if (activity?.Source == Source)
            activity.SetTag("server.address", node.Url.Host).SetTag("server.port", node.Url.Port);
    }
}
