namespace Akka.Kv.Client;

/// <summary>For callers that have another source, as a cache has.</summary>
public static class KvOutageExtensions
{
    /// <summary>Reads a key, but does not wait for a ring that is down.</summary>
    /// <remarks>
    /// A node has half of <see cref="KvClientOptions.AttemptTimeout"/> to answer. Once all nodes have been failing for
    /// a fifth of that timeout, a read fails within a twentieth of it, until one is served again.
    /// </remarks>
    /// <returns>Null if the key has no value.</returns>
    /// <exception cref="KvException">The read was refused, or no node served it in time.</exception>
    public static Task<KvEntry?> GetOrFailFastAsync(
        this KvClient client, string key, CancellationToken cancellationToken = default)
    {
        var deadline = client.Ring.NewDeadline();
        return client.Requests.GetAsync(
            key, deadline with { PerAttempt = deadline.PerAttempt / 2, FailsFast = true }, cancellationToken);
    }
}
