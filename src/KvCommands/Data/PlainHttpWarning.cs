namespace KvCommands.Data;

/// <summary>Finds the URLs by which an API key would leave this machine unencrypted.</summary>
internal static class PlainHttpWarning
{
    /// <param name="options">Options that a client has accepted. It sends its API key to no other URLs.</param>
    /// <returns>One warning for all such URLs; null if there is none.</returns>
    public static string? For(KvClientOptions options, RingNaming ring)
    {
        if (string.IsNullOrEmpty(options.ApiKey))
            return null;
        var exposed = options.Nodes.Where(node => node.Scheme == Uri.UriSchemeHttp && !node.IsLoopback)
            .Select(node => $"http://{node.Authority}").Distinct(StringComparer.Ordinal).ToList();
        return exposed.Count == 0
            ? null
            : $"The API key is sent unencrypted to {string.Join(", ", exposed)}. Use https://, or unset "
                + $"{ring.ApiKeyVariable} if the ring is not secured. "
                + "Replace the API key if others can read this traffic.";
    }
}
