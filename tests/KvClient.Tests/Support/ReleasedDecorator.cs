namespace Akka.Kv.Client.Tests.Support;

/// <summary>Forwards the members that have no default body, as one written for an earlier release does.</summary>
internal sealed class ReleasedDecorator(IKvClient inner) : IKvClient
{
    public async Task<KvEntry?> GetAsync(string key, CancellationToken token)
    {
        await Task.Yield();
        return await inner.GetAsync(key, token);
    }

    public Task<KvVersion> PutAsync(string key, byte[] value, TimeSpan? ttl, CancellationToken token) =>
        inner.PutAsync(key, value, ttl, token);

    public Task<KvWriteResult> TryPutAsync(
        string key, byte[] value, KvCondition condition, TimeSpan? ttl, CancellationToken token) =>
        inner.TryPutAsync(key, value, condition, ttl, token);

    public Task DeleteAsync(string key, CancellationToken token) => inner.DeleteAsync(key, token);

    public Task<KvWriteResult> TryDeleteAsync(string key, KvCondition condition, CancellationToken token) =>
        inner.TryDeleteAsync(key, condition, token);

    public Task<long> IncrementAsync(string key, long by, TimeSpan? ttl, CancellationToken token) =>
        inner.IncrementAsync(key, by, ttl, token);

    public Task<KvEntry?> UpdateAsync(
        string key, Func<KvEntry?, byte[]?> change, TimeSpan? ttl, CancellationToken token) =>
        inner.UpdateAsync(key, change, ttl, token);

    public Task<IReadOnlyList<KvResult>> BatchAsync(IEnumerable<KvOperation> operations, CancellationToken token) =>
        inner.BatchAsync(operations, token);

    public IAsyncEnumerable<KvEntry> ListAsync(string prefix, string? after, CancellationToken token) =>
        inner.ListAsync(prefix, after, token);

    public IAsyncEnumerable<KvKeyInfo> ListKeysAsync(string prefix, string? after, CancellationToken token) =>
        inner.ListKeysAsync(prefix, after, token);

    public IAsyncEnumerable<KvEntry?> WatchAsync(string key, CancellationToken token) => inner.WatchAsync(key, token);

    public IAsyncEnumerable<KvChange> WatchPrefixAsync(string prefix, CancellationToken token) =>
        inner.WatchPrefixAsync(prefix, token);

    public Task<IReadOnlyList<KvNodeHealth>> CheckNodesAsync(CancellationToken token) => inner.CheckNodesAsync(token);

    public Task<IKvLease?> TryAcquireLeaseAsync(string key, KvLeaseOptions? options, CancellationToken token) =>
        inner.TryAcquireLeaseAsync(key, options, token);

    public Task<IKvLease> AcquireLeaseAsync(string key, KvLeaseOptions? options, CancellationToken token) =>
        inner.AcquireLeaseAsync(key, options, token);

    public IKvClient WithQuorum(int ack, int? from) => new ReleasedDecorator(inner.WithQuorum(ack, from));
}
