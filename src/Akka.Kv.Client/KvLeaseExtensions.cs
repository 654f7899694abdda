using Akka.Kv.Client.Leases;
using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client;

/// <summary>Leases: locks that end by themselves when their holder dies.</summary>
public static class KvLeaseExtensions
{
    /// <summary>Acquires the lease unless somebody holds it.</summary>
    /// <returns>Null if somebody does.</returns>
    /// <exception cref="KvException">The lease is not held. Its key may stay taken for one duration.</exception>
    public static Task<KvLease?> TryAcquireLeaseAsync(
        this KvClient client, string key, KvLeaseOptions? options = null, CancellationToken cancellationToken = default)
    {
        options = (options ?? new()).Checked();
        return TryAsync(client.Ring, new(client.Ring, Utf8.CheckKey(key), options), options, cancellationToken);
    }

    /// <summary>Waits until the lease is free, and acquires it. Contenders are served in no fixed order.</summary>
    /// <remarks>Once the ring has answered, the wait outlasts its outages.</remarks>
    /// <exception cref="KvException">The ring was unreachable from the start, or refuses the key.</exception>
    public static async Task<KvLease> AcquireLeaseAsync(
        this KvClient client, string key, KvLeaseOptions? options = null, CancellationToken cancellationToken = default)
    {
        options = (options ?? new()).Checked();
        var (ring, record) = (client.Ring, new LeaseRecord(client.Ring, Utf8.CheckKey(key), options));
        var lease = await TryAsync(ring, record, options, cancellationToken).ConfigureAwait(false);
        for (var failures = 1; lease is null;)
        {
            try
            {
                await client.WatchAsync(key, cancellationToken).FirstAsync(entry => entry is null, cancellationToken)
                    .ConfigureAwait(false);
                lease = await TryAsync(ring, record, options, cancellationToken).ConfigureAwait(false);
            }
            catch (KvUnavailableException e)
            {
                ring.Log.LeaseNotAcquired(key, e.Message);
                await ring.PauseAsync(Backoff.AfterFailures(failures++), cancellationToken).ConfigureAwait(false);
            }
        }

        return lease;
    }

    private static async Task<KvLease?> TryAsync(
        Ring ring, LeaseRecord record, KvLeaseOptions options, CancellationToken cancellationToken) =>
        await record.ClaimAsync(isRenewal: false, ring.NewDeadline().At, cancellationToken).ConfigureAwait(false)
            is { } grant
            ? new KvLease(ring, record, options, grant)
            : null;
}
