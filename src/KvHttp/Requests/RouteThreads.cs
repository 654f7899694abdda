using KvPlatform.Loops;

namespace KvHttp.Requests;

/// <summary>
/// Middleware that keeps only small requests for an entry, and small batches, on a loop. Any other request moves to the
/// pool, and so do its connection's reads, until the next small request.
/// </summary>
internal static class RouteThreads
{
    /// <summary>In bytes. It holds the calls that a client shares, and is parsed in about 0.1 ms.</summary>
    private const int SmallBatch = 16 * 1024;

    public static RequestDelegate Choose(RequestDelegate next) => context =>
    {
        var isSmall = IsSmall(context.Request);
        context.Features.Get<LoopStream>()?.IsInPool = !isSmall;
        return isSmall || Loop.Current is null ? next(context) : InPoolAsync(context, next);
    };

    private static bool IsSmall(HttpRequest request) => request.Headers.TransferEncoding.Count == 0
        && (request.Path.Value, request.ContentLength ?? 0)
            is ("/v0/entity", <= MemoryBudget.SmallValue) or ("/v0/batch", <= SmallBatch);

    private static async Task InPoolAsync(HttpContext context, RequestDelegate next)
    {
        await Loop.Leave();
        await next(context);
    }
}
