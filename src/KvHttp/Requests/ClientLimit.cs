using System.Net;
using System.Threading.RateLimiting;

namespace KvHttp.Requests;

/// <summary>
/// Limits the concurrent requests per client address, so that one client cannot occupy the whole node.
/// </summary>
/// <param name="requests">The limit, shared by all limited routes.</param>
internal sealed class ClientLimit(HttpSettings settings, int requests) : IDisposable
{
    private readonly PartitionedRateLimiter<HttpContext> _clients =
        PartitionedRateLimiter.Create<HttpContext, IPAddress>(context => RateLimitPartition.GetConcurrencyLimiter(
            context.Connection.RemoteIpAddress ?? IPAddress.None,
            _ => new ConcurrencyLimiterOptions { PermitLimit = Math.Max(1, requests) }));

    public Func<HttpContext, ValueTask> On(Func<HttpContext, ValueTask> route) => async context =>
    {
        using var lease = _clients.AttemptAcquire(context);
        // The limiter does not accept a limit of 0.
        if (requests > 0 && lease.IsAcquired)
            await route(context);
        else
            await context.RefuseAsync(Problems.TooManyRequests(context.Request.Method, settings));
    };

    public void Dispose() => _clients.Dispose();
}
