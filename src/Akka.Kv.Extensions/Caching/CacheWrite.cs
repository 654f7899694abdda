using Akka.Kv.Client;

namespace Akka.Kv.Extensions.Caching;

/// <summary>One Set or Remove, which finishes even if its node dies.</summary>
/// <remarks>
/// A plain write without an answer cannot be repeated: a node that hung may apply it much later, over newer values. So
/// this one is conditional on what it has read, and reads again if it was not confirmed. If it then finds the value of
/// another Set, that Set took effect during this call, and this call counts as overwritten by it.
/// </remarks>
/// <param name="record">Null to remove the entry.</param>
internal sealed class CacheWrite(KvClient client, string key, CacheRecord? record, TimeProvider time)
{
    private const int MaxAttempts = 20;
    private const int MaxUnknownOutcomes = 3;

    private readonly byte[]? _bytes = record?.ToBytes();
    private KvOutcomeUnknownException? _unknown;
    private int _unknownOutcomes;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            await RepeatAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (KvException e) when (_unknown is not null && e is not KvOutcomeUnknownException)
        {
            // The other types promise that nothing was written.
            throw new KvOutcomeUnknownException($"{_unknown.Message} It could not be completed: {e.Message}", e);
        }
    }

    private static ulong? WriterOf(KvEntry? entry) =>
        entry is null ? null : CacheRecord.Parse(entry.Value)?.WriteId ?? entry.Version.Value;

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        var current = await client.GetAsync(key, cancellationToken).ConfigureAwait(false);
        var replaced = WriterOf(current);
        // An absent entry does not end a Set, since it may just have expired.
        for (var attempts = 0; current is null ? record is not null : WriterOf(current) == replaced; attempts++)
        {
            if (attempts == MaxAttempts)
            {
                throw new KvUnavailableException(
                    $"The cache entry was renewed or removed before each of {MaxAttempts} attempts to write it.");
            }

            if (await TryWriteAsync(KvCondition.Unchanged(current), cancellationToken).ConfigureAwait(false))
                return;
            current = await client.GetAsync(key, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task<bool> TryWriteAsync(KvCondition condition, CancellationToken cancellationToken)
    {
        try
        {
            var ttl = record?.Lifetime.TtlAt(time.GetUtcNow().ToUnixTimeMilliseconds());
            var write = _bytes is null
                ? client.TryDeleteAsync(key, condition, cancellationToken)
                : client.TryPutAsync(key, _bytes, condition, ttl, cancellationToken);
            return (await write.ConfigureAwait(false)).IsApplied;
        }
        catch (KvOutcomeUnknownException e) when (_unknownOutcomes < MaxUnknownOutcomes)
        {
            (_unknown, _unknownOutcomes) = (e, _unknownOutcomes + 1);
            return false;
        }
    }
}
