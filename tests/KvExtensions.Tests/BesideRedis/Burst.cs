using System.Buffers;
using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests.BesideRedis;

/// <summary>Calls on one key that one thread has made without awaiting any, and their answers.</summary>
/// <param name="Start">Before the first call, in Unix seconds.</param>
/// <param name="End">After the last answer.</param>
internal sealed record Burst(CacheCall[] Calls, string[] Answers, double Start, double End)
{
    /// <remarks>The thread is its own, since the synchronous calls of many keys would drain the pool.</remarks>
    /// <param name="skew">The skew of the caller's clock, from which it works out its dates.</param>
    public static Task<Burst> Send(IBufferDistributedCache cache, string key, CacheCall[] calls, TimeSpan skew) =>
        Task.Factory.StartNew(
            async () =>
            {
                var start = DateTimeOffset.UtcNow;
                var answers = await Task.WhenAll(Array.ConvertAll(calls, call => Ask(cache, key, call, start + skew)));
                return new Burst(calls, answers, SecondsOf(start), SecondsOf(DateTimeOffset.UtcNow));
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap();

    private static double SecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).TotalSeconds;

    private static async Task<string> Ask(
        IBufferDistributedCache cache, string key, CacheCall call, DateTimeOffset start)
    {
        switch (call.Verb)
        {
            case Verb.Get:
                return CacheCall.Describe(await Get(cache, key, call));
            case Verb.Set:
                return await Set(cache, key, call, call.Expiry.At(start));
            case Verb.Refresh when call.IsSynchronous:
                cache.Refresh(key);
                break;
            case Verb.Refresh:
                await cache.RefreshAsync(key);
                break;
            case Verb.Remove when call.IsSynchronous:
                cache.Remove(key);
                break;
            case Verb.Remove:
                await cache.RemoveAsync(key);
                break;
        }

        return CacheCall.Done;
    }

    private static async Task<byte[]?> Get(IBufferDistributedCache cache, string key, CacheCall call)
    {
        if (!call.UsesBuffer)
            return call.IsSynchronous ? cache.Get(key) : await cache.GetAsync(key);
        var buffer = new ArrayBufferWriter<byte>();
        var isFound = call.IsSynchronous ? cache.TryGet(key, buffer) : await cache.TryGetAsync(key, buffer);
        return isFound ? buffer.WrittenMemory.ToArray() : null;
    }

    private static async Task<string> Set(
        IBufferDistributedCache cache, string key, CacheCall call, DistributedCacheEntryOptions options)
    {
        try
        {
            if (call is { UsesBuffer: true, IsSynchronous: true })
                cache.Set(key, Segment.Halves(call.Value), options);
            else if (call.UsesBuffer)
                await cache.SetAsync(key, Segment.Halves(call.Value), options);
            else if (call.IsSynchronous)
                cache.Set(key, call.Value, options);
            else
                await cache.SetAsync(key, call.Value, options);
            return CacheCall.Done;
        }
        catch (ArgumentOutOfRangeException)
        {
            return CacheCall.Refused;
        }
    }

    private sealed class Segment : ReadOnlySequenceSegment<byte>
    {
        public static ReadOnlySequence<byte> Halves(byte[] value)
        {
            var half = value.Length / 2;
            var last = new Segment { Memory = value.AsMemory(half), RunningIndex = half };
            var first = new Segment { Memory = value.AsMemory(0, half), Next = last };
            return new(first, 0, last, last.Memory.Length);
        }
    }
}
