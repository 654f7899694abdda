namespace Akka.Kv.Extensions;

/// <summary>Where the distributed cache keeps its entries.</summary>
public sealed class KvCacheOptions
{
    /// <summary>What precedes each cache key in the store. The default is <c>cache/</c>.</summary>
    /// <remarks>Applications with the same prefix share their entries. It may have up to 959 bytes of UTF-8.</remarks>
    public string Prefix { get; set; } = "cache/";

    /// <summary>The key of a client of <c>AddKeyedKvClient</c>; null for that of <c>AddKvClient</c>.</summary>
    public string? ClientKey { get; set; }
}
