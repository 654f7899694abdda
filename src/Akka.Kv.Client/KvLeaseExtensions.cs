using Akka.Kv.Client.Leases;
using Akka.Kv.Client.Watches;

namespace Akka.Kv.Client;

/// <summary>Leases: locks that end by themselves when their holder dies.</summary>
/// <remarks>An acquisition that is cancelled or fails frees the key, and waits up to a second for that.</remarks>
public static class KvLeaseExtensions
{
    /// <summary>Acquires the lease unless somebody holds it, or is next in line.</summary>
    /// <remarks>A client that keeps trying gets in line too. Its tries for one key count as one contender.</remarks>
    /// <returns>Null if it is another's turn.</returns>
    /// <exception cref="KvException">The lease is not held. What was written is taken back.</exception>
    public static Task<KvLease?> TryAcquireLeaseAsync(
        this KvClient client, string key, KvLeaseOptions? options = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return TryOnceAsync(new(client.Ring, key, options, waits: false), cancellationToken);
    }

    /// <summary>Waits until the lease is free, and acquires it. Each waiter gets its turn, in no fixed order.</summary>
    /// <remarks>
    /// Of a client's waiters for one key, only the first asks the ring. Once the ring has answered one of them, their
    /// waits survive its outages.
    /// </remarks>
    /// <exception cref="KvException">The ring was unreachable from the start, or refuses the key.</exception>
    public static async Task<KvLease> AcquireLeaseAsync(
        this KvClient client, string key, KvLeaseOptions? options = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        var contender = new Contender(client.Ring, key, options, waits: true);
        using var place = client.Ring.LeaseQueues.Join(key);
        await using var withdrawal = contender.ConfigureAwait(false);
        await contender.TakeTurnAsync(place, cancellationToken).ConfigureAwait(false);
        // The waiter before this one has usually just taken the key, so a try would only delay its release.
        var lease = place.HasReachedRing
            ? null
            : await TryFirstAsync(contender, place, cancellationToken).ConfigureAwait(false);
        for (var failures = 1; lease is null;)
        {
            try
            {
                // A node at its limit of watches still serves reads, and the waiters behind this one depend on it.
                var watch = KeyWatch.FollowAsync(client.Ring, key, mayRead: true, cancellationToken);
                await contender.WaitAsync(watch, cancellationToken).ConfigureAwait(false);
                lease = await contender.TryAsync(cancellationToken).ConfigureAwait(false);
            }
            catch (KvUnavailableException e)
            {
                client.Ring.Log.LeaseNotAcquired(key, e.Message);
                await client.Ring.PauseAsync(Backoff.AfterFailures(failures++), cancellationToken)
                    .ConfigureAwait(false);
            }
        }

        return lease;
    }

    /// <summary>It fails as any call does, so that a wrong URL is noticed.</summary>
    private static async Task<KvLease?> TryFirstAsync(
        Contender contender, KeyQueues.Place place, CancellationToken cancellationToken)
    {
        try
        {
            var lease = await contender.TryAsync(cancellationToken).ConfigureAwait(false);
            place.HasReachedRing = true;
            return lease;
        }
        catch (KvUnavailableException e)
        {
            place.FailOthers(e);
            throw;
        }
    }

    private static async Task<KvLease?> TryOnceAsync(Contender contender, CancellationToken cancellationToken)
    {
        await using var withdrawal = contender.ConfigureAwait(false);
        return await contender.TryAsync(cancellationToken).ConfigureAwait(false);
    }
}
