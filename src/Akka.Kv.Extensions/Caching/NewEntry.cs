using System.Buffers;
using Microsoft.Extensions.Caching.Distributed;

namespace Akka.Kv.Extensions.Caching;

/// <summary>What a write leaves under its key.</summary>
/// <param name="Stored">The bytes of the record, which are the cache's own; null to remove the entry.</param>
/// <param name="Fault">Why a Set removes the entry instead. It is thrown once that is done.</param>
internal sealed record NewEntry(byte[]? Stored, CacheRecord? Record, Exception? Fault = null)
{
    public static Lazy<NewEntry> None { get; } = new(new NewEntry(null, null));

    public static NewEntry Of(ReadOnlySequence<byte> value, DistributedCacheEntryOptions options, RingClock clock)
    {
        try
        {
            var stored = CacheRecord.New(Lifetime.Of(options, clock.Now), value).WithLead(clock.Lead).ToBytes();
            return new(stored, CacheRecord.Parse(stored));
        }
        catch (Exception e) when (e is ArgumentOutOfRangeException or OverflowException)
        {
            return new(null, null, e);
        }
    }
}
