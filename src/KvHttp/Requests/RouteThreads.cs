using KvPlatform.Loops;

namespace KvHttp.Requests;

/// <summary>
/// Middleware that keeps only small requests for an entry on a loop. Any other request moves to the pool, and so do its
/// connection's reads, until the next small request.
/// </summary>
internal static class RouteThreads
{
    public static RequestDelegate Choose(RequestDelegate next) => context =>
    {
        var isSmall = IsSmall(context.Request);
        context.Features.Get<LoopStream>()?.IsInPool = !isSmall;
        return isSmall || Loop.Current is null ? next(context) : InPoolAsync(context, next);
    };

    private static bool IsSmall(HttpRequest request) => request.Path.Value == "/v0/entity"
        && request.Headers is { ContentLength: null or <= MemoryBudget.SmallValue, TransferEncoding.Count: 0 };

    private static async Task InPoolAsync(HttpContext context, RequestDelegate next)
    {
        await Loop.Leave();
        await next(context);
    }
}
