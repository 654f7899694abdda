using System.Globalization;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;

namespace KvHttp.Responses;

/// <summary>Sends responses. Every body has a Content-Length, unless its route writes chunks.</summary>
internal static class Answers
{
    /// <summary>Set on all responses except static files: a cached response could miss the newest write.</summary>
    public static readonly StringValues NoStore = "no-store";

    /// <summary>An answer without a body.</summary>
    /// <param name="contentLength">Null omits the header, as for a 304.</param>
    public static void Send(this HttpContext context, int status, long? contentLength)
    {
        context.Response.StatusCode = status;
        context.Response.Headers.ContentLength = contentLength;
    }

    public static ValueTask SendAsync(
        this HttpContext context, int status, string contentType, ReadOnlyMemory<byte> body)
    {
        context.Response.Headers.ContentType = contentType;
        context.Send(status, body.Length);
        return context.Request.Method is "HEAD" || body.IsEmpty
            ? default
            : Flushed(context.Response.BodyWriter.WriteAsync(body));
    }

    /// <summary>An answer of unknown length. The caller frames any chunks: Kestrel passes them on.</summary>
    public static Task BeginStreamAsync(this HttpContext context, int status, string contentType, bool isChunked)
    {
        context.Response.Headers.ContentType = contentType;
        // Kestrel would close the connection after a chunked response without a body.
        if (isChunked && context.Request.Method is not "HEAD")
            context.Response.Headers.TransferEncoding = "chunked";
        context.Send(status, contentLength: null);
        return context.Response.StartAsync();
    }

    public static ValueTask RefuseAsync(this HttpContext context, ProblemDocument problem)
    {
        if (ServerEvents.MustCarry(context.Request, problem))
            return ServerEvents.RefuseAsync(context, problem);
        var headers = context.Response.Headers;
        if (problem.Status == 401)
            headers.WWWAuthenticate = "Bearer";
        if (problem.Allow is not null)
            headers.Allow = problem.Allow;
        if (problem.AcceptEncoding is not null)
            headers.AcceptEncoding = problem.AcceptEncoding;
        if (problem.RetryAfter is { } wait)
            headers.RetryAfter = WholeSeconds(wait).ToString(CultureInfo.InvariantCulture);
        if (!StringValues.IsNullOrEmpty(context.Request.Headers.Expect))
            context.CloseAfterwards();
        if (problem.Status == 504)
        {
            context.Features.GetRequiredFeature<IHttpResponseFeature>().ReasonPhrase = problem.Title;
            // For the audit log: only the problem says whether a write may have been applied.
            context.Features.Set(problem);
        }

        return context.SendAsync(problem.Status, ProblemDocument.ContentType, problem.Json);
    }

    /// <summary>
    /// Closes the connection after this response, because the start of the next request cannot be found: the body was
    /// malformed, or a client refused before <c>100 Continue</c> may or may not send its body.
    /// </summary>
    public static void CloseAfterwards(this HttpContext context) => context.Response.Headers.Connection = "close";

    /// <summary>Without this, nginx holds the parts of a stream back until its buffer is full.</summary>
    public static void ForbidBuffering(this HttpContext context) =>
        context.Response.Headers["X-Accel-Buffering"] = "no";

    /// <summary>Rounds up to at least a second: <c>Retry-After: 0</c> would invite a retry storm.</summary>
    private static long WholeSeconds(TimeSpan wait) => Math.Max(1, (long)Math.Ceiling(wait.TotalSeconds));

    /// <summary>Ignores the flush result: if the client has gone, Kestrel closes the connection.</summary>
    private static ValueTask Flushed(ValueTask<FlushResult> flush)
    {
        if (!flush.IsCompletedSuccessfully)
            return Wait(flush);
        flush.GetAwaiter().GetResult();
        return default;

        static async ValueTask Wait(ValueTask<FlushResult> flush) => await flush;
    }
}
