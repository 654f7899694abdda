using Akka.Kv.Client;
using Microsoft.Extensions.Caching.Distributed;
using StackExchange.Redis;

namespace KvBench.Caching;

/// <summary>Puts and gets through a library. All callers share it, as in an application, and it stays open.</summary>
/// <param name="get">Says whether the key has a value.</param>
internal sealed class CacheClient(Func<string, byte[], Task> put, Func<string, Task<bool>> get) : IStoreClient
{
    private static readonly TimeSpan Ttl = TimeSpan.FromHours(1);
    private static readonly DistributedCacheEntryOptions Expiring = new() { AbsoluteExpirationRelativeToNow = Ttl };

    public static CacheClient Of(IDistributedCache cache) =>
        new((key, value) => cache.SetAsync(key, value, Expiring), async key => await cache.GetAsync(key) is not null);

    public static CacheClient Of(KvClient kv) =>
        new((key, value) => kv.PutAsync(key, value, Ttl), async key => await kv.GetAsync(key) is not null);

    public async ValueTask<Answer> Ask(Request request)
    {
        try
        {
            switch (request)
            {
                case Put write:
                    await put(write.Key, write.Value.ToArray());
                    return Answer.Success;
                case Get read:
                    return await get(read.Key) ? Answer.Success : new Answer("a miss");
                default:
                    throw new NotSupportedException($"a cache has no {request.GetType().Name}");
            }
        }
        catch (Exception error)
            when (error is (KvException and not KvRefusedException) or RedisException or RedisTimeoutException)
        {
            return new Answer(error.GetType().Name);
        }
    }

    public void Dispose()
    {
    }
}
