using System.Diagnostics;
using KvHttp.Audit;
using KvMessages.Admin;
using KvMessages.Sampling;

namespace KvHttp.Requests;

/// <summary>Describes a slow request that has ended. Watches are left out, since they are meant to wait.</summary>
internal static class SlowRecord
{
    /// <returns>Null unless it is a request to the store.</returns>
    public static SlowRequest? Of(Exchange exchange, DateTimeOffset now)
    {
        if (SubjectOf(exchange) is not { } subject)
            return null;
        var (context, size, marks) = (exchange.Context, exchange.Size, exchange.Trail.Read());
        var took = (long)exchange.Took.TotalMilliseconds;
        var client = RequestLoad.ClientOf(context);
        return new SlowRequest(
            now.ToUnixTimeMilliseconds(), took, client.Text, subject.Operation,
            size.WholeBodiesOf(context) + size.Streamed,
            StepsOf(marks, took, hasOneKey: exchange.Route is "/v0/entity"),
            marks.Awaited.AddressesIn(marks.Nodes ?? []))
        {
            ApiKey = client.Kind is "" ? null : client.Kind,
            Key = subject.Key ?? subject.Prefix ?? (subject.Start ?? marks.Key ?? size.FirstKey)?.ToString(),
            Status = exchange.HasFailed || exchange.IsAbandoned ? null : context.Response.StatusCode,
            Traceparent = TraceparentOf(context.Request),
        };
    }

    /// <summary>Waits may overlap, so each step gets at most what those before it have left.</summary>
    /// <param name="hasOneKey">
    /// Only then has a single coordinator timed all waits for replicas. Otherwise these get all that is left.
    /// </param>
    private static SlowSteps StepsOf(in RequestTrail.Marks marks, long took, bool hasOneKey)
    {
        var left = took;
        return new SlowSteps(
            Take(marks.Admission), Take(marks.Body), Take(marks.Crowd + marks.BusyKey),
            Take(hasOneKey ? marks.Replicas : TimeSpan.MaxValue), OtherMs: left);

        long Take(TimeSpan wait)
        {
            var taken = Math.Min(left, (long)Math.Round(wait.TotalMilliseconds));
            left -= taken;
            return taken;
        }
    }

    private static AuditSubject? SubjectOf(Exchange exchange) => exchange.Route switch
    {
        // Any other method was refused, and its name is the client's text.
        "/v0/entity" or "/v0/entities" when exchange.Operation is null => null,
        "/v0/keys" when exchange.Context.Request.Method is not ("GET" or "HEAD" or "DELETE") => null,
        "/v0/entity" or "/v0/entities" or "/v0/keys" or "/v0/batch" or "/v0/transaction" =>
            RouteSubjects.Of(exchange.Route, exchange.Context.Request, exchange.Operation),
        "/v0/view" => new("view", IsWrite: false),
        _ => null,
    };

    /// <summary>Written anew from its parts, so that nothing else of the client's header is kept.</summary>
    private static string? TraceparentOf(HttpRequest request) =>
        ActivityContext.TryParse(request.Headers.TraceParent, traceState: null, out var parent)
            ? $"00-{parent.TraceId.ToHexString()}-{parent.SpanId.ToHexString()}-{(byte)parent.TraceFlags:x2}"
            : null;
}
