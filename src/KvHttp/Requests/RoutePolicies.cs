namespace KvHttp.Requests;

/// <summary>Checks that a request must pass before it reaches its route.</summary>
internal static class RoutePolicies
{
    /// <summary>ASP.NET Core's method matching ignores case, and refuses without a problem document.</summary>
    public static Func<HttpContext, ValueTask> GetOrHead(Func<HttpContext, ValueTask> route) => context =>
        context.Request.Method is "GET" or "HEAD"
            ? route(context)
            : context.RefuseAsync(Problems.MethodNotAllowed(context.Request.Method, "GET, HEAD"));

    /// <summary>For a route that reads no query: warns of every parameter.</summary>
    public static Func<HttpContext, ValueTask> GetWithoutQuery(Func<HttpContext, ValueTask> route) => GetOrHead(
        context => context.Request.QueryString is { HasValue: true, Value: var query }
            && context.Warn(new QueryReader(query).Ignored()) is { } refusal
                ? context.RefuseAsync(refusal)
                : route(context));

    public static Func<HttpContext, ValueTask> ReadOrDelete(
        Func<HttpContext, ValueTask> read, Func<HttpContext, ValueTask> delete) =>
        context => context.Request.Method switch
        {
            "GET" or "HEAD" => read(context),
            "DELETE" => delete(context),
            var other => context.RefuseAsync(Problems.MethodNotAllowed(other, "GET, HEAD, DELETE")),
        };

    /// <summary>Refuses a request that names another ring than its response does.</summary>
    public static Func<HttpContext, ValueTask> OwnRing(Func<HttpContext, ValueTask> route) => context =>
    {
        var own = context.Response.Headers[RingName.Header];
        if (!context.Request.Headers.TryGetValue(RingName.Header, out var wanted) || wanted == own)
            return route(context);
        // A load balancer may choose another node for the client's next connection.
        context.CloseAfterwards();
        return context.RefuseAsync(Problems.OtherRing(context.Request.Method, wanted.ToString(), own.ToString()));
    };

    /// <summary>Refuses other transfer codings, which can only precede the final <c>chunked</c>.</summary>
    public static Func<HttpContext, ValueTask> PlainOrChunked(Func<HttpContext, ValueTask> route) => context =>
        context.Request.Headers.TransferEncoding is { Count: > 0 } codings
        && !string.Equals(codings, "chunked", StringComparison.OrdinalIgnoreCase)
            ? context.RefuseAsync(ProtocolProblems.TransferEncodingUnsupported)
            : route(context);
}
