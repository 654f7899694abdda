using System.Net.Http.Headers;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>A client's API key, and the URLs that may get it.</summary>
/// <param name="mayProxyLoopback">Whether the handler may send loopback to the default proxy; null = never.</param>
internal sealed class Credential(KvClientOptions options, Func<bool>? mayProxyLoopback = null)
{
    private readonly bool _allowsPlain = options.AllowPlainApiKey;

    private readonly AuthenticationHeaderValue? _header =
        string.IsNullOrEmpty(options.ApiKey) ? null : new("Bearer", options.ApiKey);

    /// <returns>Null without an API key, or if it would cross a network unencrypted.</returns>
    public AuthenticationHeaderValue? For(Uri node) => IsWithheldFrom(node) ? null : _header;

    /// <summary>Adds the cause to a 401 that comes from withholding the API key.</summary>
    public Failure Explain(Uri node, Failure failure)
    {
        if (failure.Status != HttpStatusCode.Unauthorized || !IsWithheldFrom(node))
            return failure;
        var cause = node.IsLoopback
            ? $"since your HttpClient may send it to a proxy. Add {node.Host} to no_proxy, or set "
                + "KV_PLAIN_API_KEY=on if that client uses no proxy."
            : "since plain HTTP would expose it. Use an https URL, or set KV_PLAIN_API_KEY=on if the network encrypts "
                + "the traffic.";
        return failure with { Text = $"{failure.Text} The API key was withheld, {cause}" };
    }

    /// <summary>Service discovery may resolve the scheme <c>https+http</c> to plain HTTP.</summary>
    private bool IsWithheldFrom(Uri node) =>
        _header is not null && !_allowsPlain && node.Scheme != Uri.UriSchemeHttps && !StaysOnMachine(node);

    private bool StaysOnMachine(Uri node) =>
        node.IsLoopback && (mayProxyLoopback is null || OutgoingProxy.DefaultFor(node) is null || !mayProxyLoopback());
}
