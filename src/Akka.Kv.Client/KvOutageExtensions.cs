namespace Akka.Kv.Client;

/// <summary>For callers that have another source, as a cache has.</summary>
public static class KvOutageExtensions
{
    /// <inheritdoc cref="KvClient.GetOrFailFastAsync"/>
    public static Task<KvEntry?> GetOrFailFastAsync(
        this KvClient client, string key, CancellationToken cancellationToken = default) =>
        client.GetOrFailFastAsync(key, cancellationToken);
}
