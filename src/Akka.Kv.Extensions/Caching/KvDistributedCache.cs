using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using Microsoft.Extensions.Caching.Distributed;

namespace Akka.Kv.Extensions.Caching;

/// <summary>The store as a distributed cache. The synchronous methods block on the asynchronous ones.</summary>
internal sealed class KvDistributedCache : IBufferDistributedCache
{
    /// <summary>How long a Get waits for its renewal, which then goes on without it.</summary>
    private static readonly TimeSpan RenewalTimeout = TimeSpan.FromSeconds(1);

    // Caches with one client share their entries. Another client may lead to another ring.
    private static readonly ConditionalWeakTable<IKvClient, KeyOrder> Orders = new();
    private static readonly ConditionalWeakTable<IKvClient, StaleKeys> Stale = new();

    private readonly CacheKeys _keys;
    private readonly KeyOrder _order;
    private readonly CacheReads _reads;
    private readonly CacheWrites _writes;
    private readonly Renewals _renewals;
    private readonly TimeProvider _time;
    private readonly RingClock _clock;

    /// <param name="readTimeout">The time of a read that has to wait for a write.</param>
    public KvDistributedCache(IKvClient client, string prefix, TimeSpan readTimeout, TimeProvider time, ILogger log)
    {
        var stale = Stale.GetValue(client, _ => new());
        _keys = new(prefix);
        _order = Orders.GetValue(client, _ => new());
        _reads = new(client, _order, stale, readTimeout, time, log);
        _clock = new(time, TimeProvider.System);
        var check = new ClockCheck(client, _keys.Clock, _clock, log);
        _writes = new(client, stale, _clock, check, log);
        _renewals = new(client, _clock, check, log);
        _time = time;
    }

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
        CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        return new(WriteAsync(_keys.For(key), new(() => NewEntry.Of(value, options, _clock)), token));
    }

    public void Refresh(string key) => Blocking.Wait(() => RefreshAsync(key));

    public async Task RefreshAsync(string key, CancellationToken token = default)
    {
        var (_, renewal) = await ReadAsync(key, token).ConfigureAwait(false);
        await renewal.WaitAsync(token).ConfigureAwait(false);
    }

    public void Remove(string key) => Blocking.Wait(() => RemoveAsync(key));

    public Task RemoveAsync(string key, CancellationToken token = default) =>
        WriteAsync(_keys.For(key), NewEntry.None, token);

    /// <remarks>
    /// The write takes its place before its entry is made. HybridCache wakes its caller and then stores a fill, so a
    /// Remove can follow on another thread within microseconds.
    /// </remarks>
    private async Task WriteAsync(string key, Lazy<NewEntry> entry, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        var writing = _order.WriteAsync(key, new(entry, () => _writes.SendAsync(key, entry.Value)));
        // Made before the call returns, since the caller may then reuse its buffer.
        var invalid = entry.Value.Fault;
        var error = await writing.WaitAsync(token).ConfigureAwait(false);
        if ((invalid ?? error) is { } failure)
            ExceptionDispatchInfo.Throw(failure);
    }

    private async Task<CacheRecord?> AccessAsync(string key, CancellationToken token)
    {
        var (record, renewal) = await ReadAsync(key, token).ConfigureAwait(false);
        // The value is good whatever becomes of its renewal, which logs its own failure.
        await renewal.WaitAsync(RenewalTimeout, _time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return record;
    }

    private async Task<(CacheRecord? Record, Task Renewal)> ReadAsync(string key, CancellationToken token)
    {
        var stored = _keys.For(key);
        var (record, entry) = await _reads.ReadAsync(stored, token).ConfigureAwait(false);
        if (record is null || IsOver(record, entry))
            return (null, Task.CompletedTask);
        return (record, entry is null ? Task.CompletedTask : _renewals.RenewAsync(stored, entry, record));
    }

    /// <summary>A ttl starts when its write arrives, so the store may keep an entry beyond its limit.</summary>
    private bool IsOver(CacheRecord record, KvEntry? entry)
    {
        if (_clock.SkewOf(record, entry) is not { } skew)
            return record.Lifetime.IsOver(_clock.Now);
        // A clock that may be wrong leaves the decision to the store.
        return (_clock.IsChecked || _clock.IsFastForwarded) && record.Lifetime.IsOver(_clock.Now + skew);
    }
}
