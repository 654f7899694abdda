using System.Net;

namespace KvHttp.Requests;

/// <summary>
/// Refuses writes from a web page whose owner has pointed a DNS name at this node (DNS rebinding). Other foreign pages
/// cannot write anyway: PUT, PATCH, DELETE and a POST of JSON need a CORS preflight, which no route grants.
/// </summary>
/// <remarks>
/// A browser adds <c>Origin</c> to every write (Fetch Standard, "append a request Origin header"), but the rebound name
/// shows reliably only in <c>Host</c>. The page can turn its origin into <c>null</c> with a referrer policy, or write
/// from a second origin after its own server has answered the preflight.
/// </remarks>
internal sealed class OriginGuard(HttpSettings settings)
{
    private const int DefaultPort = 80;

    /// <returns>Null, or why the request is refused.</returns>
    public ProblemDocument? Check(HttpRequest request)
    {
        if (request.Headers.Origin is not { Count: > 0 } origin || request.Method is "GET" or "HEAD" or "OPTIONS")
            return null;
        // Request.Host would decode Punycode, and throw if that is malformed.
        var host = new HostString(request.Headers.Host.ToString());
        var isChecked = settings.CheckOriginEverywhere || IsDirectToLoopback(request, host);
        return isChecked && CanBeRebound(request, host.Host)
            && !settings.AllowedOrigins.Contains(origin.ToString(), StringComparer.OrdinalIgnoreCase)
                ? Problems.OriginNotAllowed(origin.ToString(), host.Host)
                : null;
    }

    /// <summary>
    /// Elsewhere a node has names that it does not know. Only signs of a proxy that a script cannot forge count, so
    /// <c>Via</c> does, and <c>X-Forwarded-For</c> does not.
    /// </summary>
    private static bool IsDirectToLoopback(HttpRequest request, HostString host) =>
        request.HttpContext.Connection is { LocalIpAddress: { } address, LocalPort: var port }
        && IPAddress.IsLoopback(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address)
        && (host.Port ?? DefaultPort) == port
        && request.Headers.Via.Count == 0
        && !HttpProtocol.IsHttp10(request.Protocol);

    /// <summary>
    /// With HTTPS the browser has checked the name against a certificate. It sends <c>Sec-Fetch-Site</c> only to such
    /// URLs and to localhost, so that header vouches for the name even behind a proxy.
    /// </summary>
    private bool CanBeRebound(HttpRequest request, string name) =>
        !request.IsHttps
        && !request.Headers.ContainsKey("Sec-Fetch-Site")
        && !IPAddress.TryParse(name, out _)
        && !$".{name}".EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
        && !settings.OwnNames.Contains(name, StringComparer.OrdinalIgnoreCase);
}
