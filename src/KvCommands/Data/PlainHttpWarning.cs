using System.Net;

namespace KvCommands.Data;

/// <summary>Finds the URLs by which an API key would leave this machine unencrypted.</summary>
internal static class PlainHttpWarning
{
    /// <param name="options">Options that a client has accepted. It sends its API key to no other URLs.</param>
    /// <returns>One warning for all such URLs; null if there is none.</returns>
    public static string? For(KvClientOptions options, IWebProxy proxy)
    {
        if (string.IsNullOrEmpty(options.ApiKey))
            return null;
        var exposed = options.Nodes.Where(node => node.Scheme == Uri.UriSchemeHttp)
            .Select(node => RemoteReceiver(node, proxy)).OfType<string>().Distinct(StringComparer.Ordinal).ToList();
        return exposed.Count == 0
            ? null
            : $"The API key is sent unencrypted to {string.Join(", ", exposed)}. Use https://, or unset KV_API_KEY "
                + "if the ring is not secured. Replace the API key if others can read this traffic.";
    }

    private static string? RemoteReceiver(Uri node, IWebProxy proxy)
    {
        if (!node.IsLoopback)
            return $"http://{node.Authority}";
        // $http_proxy applies to localhost too. Its URL may hold a password, which Authority leaves out.
        return !proxy.IsBypassed(node) && proxy.GetProxy(node) is { IsLoopback: false } through
            ? $"the proxy {through.Authority}"
            : null;
    }
}
