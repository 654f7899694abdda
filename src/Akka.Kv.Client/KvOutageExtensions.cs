namespace Akka.Kv.Client;

/// <summary>For callers that have another source, as a cache has.</summary>
public static class KvOutageExtensions
{
    /// <summary>Reads a key, but does not wait for a ring that is down.</summary>
    /// <remarks>
    /// A node has half of <see cref="KvClientOptions.AttemptTimeout"/> to answer, and the read has time for two that
    /// hang. Once all nodes have been failing for a fifth of that timeout, it fails within a twentieth of it. It also
    /// fails when several nodes find no quorum for the key.
    /// </remarks>
    /// <returns>Null if the key has no value.</returns>
    /// <exception cref="KvException">The read was refused, or no node served it in time.</exception>
    public static Task<KvEntry?> GetOrFailFastAsync(
        this KvClient client, string key, CancellationToken cancellationToken = default)
    {
        var (call, attempt, _) = client.Ring.Timeouts;
        var limit = TimeSpan.FromTicks(Math.Min(call.Ticks, (attempt * 1.2).Ticks));
        return client.Requests.GetAsync(
            key, new(client.Ring.Clock.Now + limit, attempt / 2) { FailsFast = true }, cancellationToken);
    }
}
