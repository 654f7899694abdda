namespace Akka.Kv.Client;

/// <summary>Values whose life begins with their first write.</summary>
public static class KvAddOrUpdateExtensions
{
    /// <summary>A further round is needed only if the key appears and vanishes between two requests.</summary>
    private const int MaxRounds = 100;

    /// <summary>Creates a value that expires, or changes the existing one and keeps its expiry.</summary>
    /// <param name="client">The client.</param>
    /// <param name="key">The key.</param>
    /// <param name="initial">Is stored if the key has no value.</param>
    /// <param name="ttl">How long the key then lives, however often it is changed.</param>
    /// <param name="change">Returns the successor of an existing value. It may be called several times.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>The value that was written.</returns>
    /// <exception cref="KvOutcomeUnknownException">It may or may not be applied, but at most once.</exception>
    /// <exception cref="KvException">Any other type: it was not applied.</exception>
    public static async Task<byte[]> AddOrUpdateAsync(
        this IKvClient client, string key, byte[] initial, TimeSpan ttl, Func<byte[], byte[]> change,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(initial);
        ArgumentNullException.ThrowIfNull(change);
        // A wrong ttl must not go unnoticed for as long as the key exists.
        _ = Expiry.ToMilliseconds(ttl);
        for (var round = 0; round < MaxRounds; round++)
        {
            if (await client.UpdateAsync(key, Change, null, cancellationToken).ConfigureAwait(false) is { } updated)
                return updated.Value;
            var added = await client.TryPutAsync(key, initial, KvCondition.Absent, ttl, cancellationToken)
                .ConfigureAwait(false);
            if (added.IsApplied)
                return initial;
        }

        throw new KvUnavailableException(
            $"The key appeared and vanished in each of {MaxRounds} attempts. Nothing was written. Use a longer ttl.");

        byte[]? Change(KvEntry? entry) => entry is null ? null : change(entry.Value) ?? throw NoValue();
    }

    /// <inheritdoc cref="AddOrUpdateAsync"/>
    public static async Task<string> AddOrUpdateTextAsync(
        this IKvClient client, string key, string initial, TimeSpan ttl, Func<string, string> change,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(initial);
        ArgumentNullException.ThrowIfNull(change);
        var utf8 = Utf8.Strict;
        return utf8.GetString(await client.AddOrUpdateAsync(
            key, utf8.GetBytes(initial), ttl, value => utf8.GetBytes(change(utf8.GetString(value)) ?? throw NoValue()),
            cancellationToken).ConfigureAwait(false));
    }

    private static InvalidOperationException NoValue() =>
        new("The function returned null, so nothing was written. To delete the key, use UpdateAsync.");
}
