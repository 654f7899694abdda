namespace Akka.Kv.Client;

/// <summary>Writes that apply only while a lease is held.</summary>
public static class KvFenceExtensions
{
    /// <summary>Stores a value in a transaction with the lease's <see cref="IKvLease.Fence"/>.</summary>
    /// <returns>Not applied, and without a version, if the lease is no longer this holder's.</returns>
    /// <exception cref="ArgumentException">The key is not valid, or is the lease's own.</exception>
    /// <exception cref="KvOutcomeUnknownException">It may or may not be applied, but at most once.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public static async Task<KvWriteResult> TryPutFencedAsync(
        this IKvClient client, string key, byte[] value, IKvLease lease, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(lease);
        var result = await client.TransactAsync([KvOperation.Put(key, value, ttl), lease.Fence], cancellationToken)
            .ConfigureAwait(false);
        return new(result.IsApplied, result.Results is [var put, ..] ? put.Version : null);
    }

    /// <inheritdoc cref="TryPutFencedAsync(IKvClient, string, byte[], IKvLease, TimeSpan?, CancellationToken)"/>
    public static Task<KvWriteResult> TryPutFencedAsync(
        this IKvClient client, string key, string value, IKvLease lease, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.TryPutFencedAsync(key, Values.Encode(value), lease, ttl, cancellationToken);
}
