using System.Diagnostics;

namespace KvHttp.Requests;

/// <summary>
/// The OpenTelemetry span of an HTTP request, a child of the client's span if there is one. The span of ASP.NET Core is
/// not used, because it would become current on a thread that actors share.
/// </summary>
internal static class RequestSpan
{
    /// <returns>Null when the request is not traced.</returns>
    public static Activity? Begin(Exchange exchange)
    {
        if (!Spans.AreWanted)
            return null;
        var request = exchange.Context.Request;
        ActivityContext.TryParse(
            request.Headers.TraceParent, request.Headers.TraceState, isRemote: true, out var parent);
        var span = Spans.Begin($"{request.Method} {request.Path.Value}", ActivityKind.Server, parent);
        span?.SetTag("http.request.method", request.Method);
        span?.SetTag("http.route", request.Path.Value);
        span?.SetTag("url.path", request.Path.Value);
        span?.SetTag("url.scheme", request.Scheme);
        return span;
    }

    /// <summary>The client's trace id is known even if this node records no span.</summary>
    public static string? TraceIdOf(Exchange exchange) => exchange.Span?.TraceId.ToHexString()
        ?? (ActivityContext.TryParse(exchange.Context.Request.Headers.TraceParent, traceState: null, out var parent)
            ? parent.TraceId.ToHexString()
            : null);

    public static void End(Exchange exchange)
    {
        if (exchange.Span is not { } span)
            return;
        exchange.Span = null;
        span.SetTag("http.response.status_code", exchange.Context.Response.StatusCode);
        if (exchange.ErrorType is { } error)
        {
            span.SetTag("error.type", error);
            span.SetStatus(ActivityStatusCode.Error);
        }

        span.Dispose();
    }
}
