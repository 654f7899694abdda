using System.Diagnostics;

namespace KvMessages;

/// <summary>Starts the spans of traced requests. Without a listener no span is made, and callers get null.</summary>
public static class Spans
{
    /// <summary>The name under which listeners subscribe to the source.</summary>
    public const string SourceName = "Akka.Kv";

    private static readonly ActivitySource Source = new(SourceName);

    /// <summary>Whether anybody listens.</summary>
    public static bool AreWanted => Source.HasListeners();

    /// <param name="parent">The default value starts a new trace.</param>
    /// <returns>Null if the span is not recorded. The caller disposes the span.</returns>
    public static Activity? Begin(string name, ActivityKind kind, ActivityContext parent)
    {
        // Actors share threads, so the span must neither inherit the thread's current activity nor become it.
        Activity.Current = null;
        var span = Source.StartActivity(name, kind, parent);
        Activity.Current = null;
        if (span is null or { Recorded: true })
            return span;
        span.Dispose();
        return null;
    }

    /// <summary>Starts a child span; returns null if the parent is null.</summary>
    public static Activity? BeginUnder(Activity? parent, string name, ActivityKind kind) =>
        parent is null ? null : Begin(name, kind, parent.Context);

    /// <summary>Starts a child of a span on another node.</summary>
    /// <param name="trace">As in the header <c>traceparent</c> (W3C Trace Context); null = the request is not traced.
    /// </param>
    public static Activity? BeginUnder(string? trace, string name, ActivityKind kind) =>
        trace is not null && ActivityContext.TryParse(trace, traceState: null, isRemote: true, out var parent)
            ? Begin(name, kind, parent)
            : null;
}
