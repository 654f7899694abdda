using System.Buffers;
using Akka.Kv.Client;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Extensions.Caching;

/// <summary>The store as a distributed cache. The synchronous methods block on the asynchronous ones.</summary>
internal sealed partial class KvDistributedCache(KvClient client, string prefix, TimeProvider time, ILogger log)
    : IBufferDistributedCache
{
    /// <summary>How long a Get waits for its renewal, which then goes on without it.</summary>
    private static readonly TimeSpan RenewalPatience = TimeSpan.FromSeconds(1);

    private readonly CacheKeys _keys = new(prefix);
    private readonly Renewals _renewals = new(client, log);

    private long Now => time.GetUtcNow().ToUnixTimeMilliseconds();

    public byte[]? Get(string key) => Blocking.Wait(() => GetAsync(key));

    public async Task<byte[]?> GetAsync(string key, CancellationToken token = default) =>
        (await AccessAsync(key, token).ConfigureAwait(false))?.Value.ToArray();

    public bool TryGet(string key, IBufferWriter<byte> destination) =>
        Blocking.Wait(() => TryGetAsync(key, destination).AsTask());

    public async ValueTask<bool> TryGetAsync(
        string key, IBufferWriter<byte> destination, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(destination);
        if (await AccessAsync(key, token).ConfigureAwait(false) is not { } record)
            return false;
        foreach (var segment in record.Value)
            destination.Write(segment.Span);
        return true;
    }

    public void Set(string key, byte[] value, DistributedCacheEntryOptions options) =>
        Blocking.Wait(() => SetAsync(key, value, options));

    public void Set(string key, ReadOnlySequence<byte> value, DistributedCacheEntryOptions options) =>
        Blocking.Wait(() => SetAsync(key, value, options).AsTask());

    public Task SetAsync(
        string key, byte[] value, DistributedCacheEntryOptions options, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        return SetAsync(key, new ReadOnlySequence<byte>(value), options, token).AsTask();
    }

    public ValueTask SetAsync(
        string key, ReadOnlySequence<byte> value, DistributedCacheEntryOptions options,
        CancellationToken token = default) =>
        new(new CacheWrite(client, _keys.For(key), CacheRecord.New(Lifetime.Of(options, Now), value), time)
            .RunAsync(token));

    public void Refresh(string key) => Blocking.Wait(() => RefreshAsync(key));

    public async Task RefreshAsync(string key, CancellationToken token = default)
    {
        var (_, renewal) = await ReadAsync(key, token).ConfigureAwait(false);
        await renewal.WaitAsync(token).ConfigureAwait(false);
    }

    public void Remove(string key) => Blocking.Wait(() => RemoveAsync(key));

    public Task RemoveAsync(string key, CancellationToken token = default) =>
        new CacheWrite(client, _keys.For(key), record: null, time).RunAsync(token);

    [LoggerMessage(4102, LogLevel.Warning,
        "The value of {Key} is not a cache entry, and counts as a miss. Give the cache a prefix of its own.")]
    private static partial void LogForeignValue(ILogger log, string key);

    private async Task<CacheRecord?> AccessAsync(string key, CancellationToken token)
    {
        var (record, renewal) = await ReadAsync(key, token).ConfigureAwait(false);
        // The value is good whatever becomes of its renewal, which logs its own failure.
        await renewal.WaitAsync(RenewalPatience, time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return record;
    }

    private async Task<(CacheRecord? Record, Task Renewal)> ReadAsync(string key, CancellationToken token)
    {
        if (await client.GetOrFailFastAsync(_keys.For(key), token).ConfigureAwait(false) is not { } entry)
            return (null, Task.CompletedTask);
        var (record, now) = (CacheRecord.Parse(entry.Value), Now);
        if (record is null)
            LogForeignValue(log, entry.Key);
        // A ttl starts when its write arrives, so the store may keep an entry a little beyond its limit.
        return record is null || record.Lifetime.IsOver(now)
            ? (null, Task.CompletedTask)
            : (record, _renewals.RenewAsync(entry, record, now));
    }
}
