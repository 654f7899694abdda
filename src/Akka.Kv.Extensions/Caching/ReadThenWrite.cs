namespace Akka.Kv.Extensions.Caching;

/// <summary>One Set or Remove where <see cref="KvCondition.Timely"/> does not hold. It outlives its node.</summary>
/// <remarks>
/// A plain write without an answer cannot be repeated: a node that hung may apply it much later, over newer values. So
/// this one is conditional on the version that it has read, and reads again if it was not confirmed. If it then finds
/// the value of another Set, that Set took effect during this call, and this call counts as overwritten by it.
/// A version never comes back, but absence does, after every Remove. So only a placeholder is written on the condition
/// that the key is absent, and the value on the placeholder's version.
/// </remarks>
/// <param name="record">Null to remove the entry.</param>
internal sealed class ReadThenWrite(IKvClient client, string key, CacheRecord? record, RingClock clock)
{
    private const int MaxAttempts = 20;
    private const int MaxUnknownOutcomes = 3;

    private static readonly TimeSpan PlaceholderTtl = TimeSpan.FromMinutes(1);

    private readonly byte[]? _bytes = record?.ToBytes();
    private int _unknownOutcomes;
    private Doubt? _doubt;
    private KvVersion? _written;

    /// <returns>The new version, if a node has confirmed one.</returns>
    public async Task<KvVersion?> RunAsync()
    {
        try
        {
            await RepeatAsync().ConfigureAwait(false);
            return _written;
        }
        catch (KvException e) when (_doubt is not null && e is not KvOutcomeUnknownException)
        {
            // The other types promise that nothing was written.
            throw new KvOutcomeUnknownException($"{_doubt.Cause.Message} It could not be completed: {e.Message}", e);
        }
    }

    /// <returns>Null if the key holds no entry.</returns>
    private static ulong? WriterOf(KvEntry? entry) =>
        entry is null || entry.Value.AsSpan().SequenceEqual(CacheRecord.Placeholder)
            ? null
            : CacheRecord.Parse(entry.Value)?.SetId ?? entry.Version.Value;

    private async Task RepeatAsync()
    {
        var current = await client.GetOrFailFastAsync(key).ConfigureAwait(false);
        var replaced = WriterOf(current);
        for (var attempts = 0; !IsSettled(current, replaced); attempts++)
        {
            if (attempts == MaxAttempts)
            {
                throw new KvUnavailableException(
                    $"The cache entry was renewed or removed before each of {MaxAttempts} attempts to write it.");
            }

            var basis = current?.Version ?? await TryPlaceAsync().ConfigureAwait(false);
            if (basis is { } version && await TryWriteAsync(version).ConfigureAwait(false))
                return;
            current = await client.GetAsync(key).ConfigureAwait(false);
        }
    }

    private bool IsSettled(KvEntry? current, ulong? replaced)
    {
        if (WriterOf(current) is { } writer)
            return writer != replaced;
        // A placeholder must go too: an unconfirmed Set may still be waiting to replace it.
        if (record is null)
            return current is null;
        // To write again could undo a Remove; to return could lose the value, if the old entry merely expired.
        if (_doubt is not null && _doubt.Basis != current?.Version)
        {
            throw new KvOutcomeUnknownException(
                $"{_doubt.Cause.Message} The cache entry has since been removed or has expired.", _doubt.Cause);
        }

        return false;
    }

    /// <returns>The placeholder's version, or null if the key must be read again.</returns>
    private async Task<KvVersion?> TryPlaceAsync()
    {
        try
        {
            var result = await client
                .TryPutAsync(key, CacheRecord.Placeholder, KvCondition.AbsentAtOnce, PlaceholderTtl)
                .ConfigureAwait(false);
            return result.IsApplied ? result.Version : null;
        }
        catch (KvUnavailableException e) when (e.ProblemType == "expired-early")
        {
            // The key does not count as absent for up to a minute. A late placeholder causes a miss, but no old value.
            return await client.PutAsync(key, CacheRecord.Placeholder, PlaceholderTtl).ConfigureAwait(false);
        }
        catch (KvOutcomeUnknownException) when (++_unknownOutcomes <= MaxUnknownOutcomes)
        {
            return null;
        }
    }

    private async Task<bool> TryWriteAsync(KvVersion basis)
    {
        try
        {
            var ttl = record?.Lifetime.TtlAt(clock.Now);
            var write = _bytes is null
                ? client.TryDeleteAsync(key, KvCondition.Version(basis))
                : client.TryPutAsync(key, _bytes, KvCondition.Version(basis), ttl);
            var result = await write.ConfigureAwait(false);
            _written = result.IsApplied ? result.Version : null;
            return result.IsApplied;
        }
        catch (KvOutcomeUnknownException e) when (++_unknownOutcomes <= MaxUnknownOutcomes)
        {
            _doubt = new(basis, e);
            return false;
        }
    }

    /// <summary>The last write without an outcome, and the version that it was to replace.</summary>
    private sealed record Doubt(KvVersion Basis, KvOutcomeUnknownException Cause);
}
