using System.Security.Cryptography;
using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests.BesideRedis;

/// <summary>A call of <see cref="IBufferDistributedCache"/>, without its key.</summary>
/// <param name="UsesBuffer">Only <c>Get</c> and <c>Set</c> have such a form.</param>
internal sealed record CacheCall(Verb Verb, bool IsSynchronous, bool UsesBuffer, byte[] Value, Expiry Expiry)
{
    public const string Done = "done";
    public const string Refused = "refused";
    public const string Miss = "a miss";

    /// <summary>The answer of a <c>Get</c> that finds this.</summary>
    public static string Describe(byte[]? value) =>
        value is null ? Miss : $"{value.Length} bytes {Convert.ToHexString(SHA256.HashData(value), 0, 4)}";

    public override string ToString() => $"{Verb}{(IsSynchronous ? "" : "Async")}" + Verb switch
    {
        Verb.Set => $"({Describe(Value)}{(UsesBuffer ? " in segments" : "")}, {Expiry})",
        Verb.Get when UsesBuffer => "(into a buffer)",
        _ => "()",
    };
}

internal enum Verb
{
    Get,
    Set,
    Refresh,
    Remove,
}

/// <summary>In seconds. Of the two absolute forms, Redis prefers the relative one, and we the earlier one.</summary>
/// <param name="Limit">The absolute expiration, from the start of the burst.</param>
/// <param name="IsDate">Whether the cache gets the limit as a date, and not relative to now.</param>
internal sealed record Expiry(int? Window, int? Limit, bool IsDate)
{
    public DistributedCacheEntryOptions At(DateTimeOffset start) => new()
    {
        SlidingExpiration = Window is { } window ? TimeSpan.FromSeconds(window) : null,
        AbsoluteExpiration = IsDate && Limit is { } date ? start.AddSeconds(date) : null,
        AbsoluteExpirationRelativeToNow = !IsDate && Limit is { } span ? TimeSpan.FromSeconds(span) : null,
    };
}
