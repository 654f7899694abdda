namespace Akka.Kv.Client;

/// <summary>Transactions that are written as a function.</summary>
public static class KvTransactionExtensions
{
    /// <summary>
    /// Runs a function that reads and writes keys, and applies its writes at one moment if nothing that it has read
    /// has changed. Otherwise it runs the function again, after a pause that grows.
    /// </summary>
    /// <remarks>
    /// It gives up at the first conflict after <see cref="KvClientOptions.Timeout"/>; on any other class than
    /// <see cref="KvClient"/>, after that option's default. It calls only <see cref="IKvClient.TransactAsync"/>.
    /// </remarks>
    /// <param name="client">The client.</param>
    /// <param name="function">
    /// It may be called several times, so it should have no other effects. If it throws, nothing is written, and the
    /// caller gets its exception.
    /// </param>
    /// <param name="maxAttempts">The most calls of the function; null for as many as there is time for.</param>
    /// <param name="cancellationToken">Ends the call. Writes that were already sent may apply.</param>
    /// <returns>What the last call of the function has returned.</returns>
    /// <exception cref="KvOutcomeUnknownException">All or none of the writes apply, and at most once.</exception>
    /// <exception cref="KvUnavailableException">Each attempt met a conflict, or no node served one.</exception>
    /// <exception cref="KvRefusedException">A request was refused, as for its size. Nothing was written.</exception>
    /// <exception cref="InvalidOperationException">The function has left a read running. Nothing was sent.</exception>
    /// <exception cref="NotSupportedException">The client's class has no transactions.</exception>
    public static Task<T> RunTransactionAsync<T>(
        this IKvClient client, Func<KvTransaction, Task<T>> function, int? maxAttempts = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(function);
        ArgumentOutOfRangeException.ThrowIfLessThan(maxAttempts ?? 1, 1, nameof(maxAttempts));
        var (clock, timeout) = LimitsOf(client);
        // Unlike updates, these take no turns: one function that is slow, or that runs another, would hold up the rest.
        var retry = new ConflictRetry(clock, timeout, "a key of the transaction") { MaxAttempts = maxAttempts };
        return Tracing.TraceAsync("run_transaction", () => retry.RunAsync(
            () => new KvTransaction(client.TransactAsync, cancellationToken).RunAsync(function), cancellationToken));
    }

    /// <summary>As <see cref="RunTransactionAsync{T}"/>, for a function without a result.</summary>
    /// <exception cref="KvOutcomeUnknownException">All or none of the writes apply, and at most once.</exception>
    /// <exception cref="KvException">Any other type: nothing was written.</exception>
    public static Task RunTransactionAsync(
        this IKvClient client, Func<KvTransaction, Task> function, int? maxAttempts = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(function);
        return client.RunTransactionAsync<bool>(WithResultAsync, maxAttempts, cancellationToken);

        async Task<bool> WithResultAsync(KvTransaction transaction)
        {
            await function(transaction).ConfigureAwait(false);
            return true;
        }
    }

    private static (Clock Clock, TimeSpan Timeout) LimitsOf(IKvClient client)
    {
        if (client is KvClient { Ring: var ring })
            return (ring.Clock, ring.Timeouts.Call);
        var usual = new KvClientOptions();
        return (new(usual.TimeProvider), usual.Timeout);
    }
}
