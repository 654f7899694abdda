using System.Net;
using KvNode.Admin.Pbm.Wire;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace KvNode.Admin.Pbm;

/// <summary>
/// Keeps web pages in an operator's browser from sending commands. A cross-site page can neither hide its <c>Origin</c>
/// nor send this content type without a preflight request. A page that uses DNS rebinding reveals its own name in
/// <c>Host</c>.
/// </summary>
/// <param name="names">Host names that clients may use besides the node's addresses.</param>
internal sealed class RequestGuard(IEnumerable<string> names)
{
    private readonly HashSet<string> _names = new([.. names, "localhost"], StringComparer.OrdinalIgnoreCase);

    /// <summary>Null = the request is good.</summary>
    public (int Status, string Reason)? Refusal(HttpContext context)
    {
        var request = context.Request;
        var host = context.Request.Host.Host;
        if (request.Headers.Origin.Count > 0)
            return (StatusCodes.Status403Forbidden, "commands from web pages are not allowed");
        if (!_names.Contains(host) && !IsAddress(host, context.Connection.LocalIpAddress))
            return (
                StatusCodes.Status403Forbidden, $"unknown host name '{host}': add it to petabridge.cmd.allowed-hosts");
        if (!HttpMethods.IsPost(request.Method))
            return (StatusCodes.Status405MethodNotAllowed, "commands must be sent with POST");
        if (!IsJson(request.ContentType))
            return (StatusCodes.Status415UnsupportedMediaType, $"commands must be sent as {WireTypes.ContentType}");
        return null;
    }

    /// <summary>Many clients add the charset by themselves.</summary>
    private static bool IsJson(string? contentType) =>
        MediaTypeHeaderValue.TryParse(contentType, out var type)
        && type.MediaType.Equals(WireTypes.ContentType, StringComparison.OrdinalIgnoreCase)
        && (!type.Charset.HasValue
            || HeaderUtilities.RemoveQuotes(type.Charset).Equals("utf-8", StringComparison.OrdinalIgnoreCase));

    /// <param name="own">The address of this machine that the client has connected to.</param>
    private static bool IsAddress(string host, IPAddress? own) =>
        IPAddress.TryParse(host, out var address)
        && (IPAddress.IsLoopback(address) || address.MapToIPv6().GetAddressBytes().AsSpan()
            .SequenceEqual(own?.MapToIPv6().GetAddressBytes()));
}
