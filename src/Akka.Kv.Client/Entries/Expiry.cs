namespace Akka.Kv.Client;

/// <summary>Converts between the API's milliseconds and .NET's times.</summary>
internal static class Expiry
{
    /// <summary>Rounds up, since the API takes 0 for forever.</summary>
    /// <returns>Null for a value that never expires.</returns>
    public static long? ToMilliseconds(TimeSpan? ttl)
    {
        if (ttl is not { } span || span == Timeout.InfiniteTimeSpan)
            return null;
        return span > TimeSpan.Zero
            ? ((span.Ticks - 1) / TimeSpan.TicksPerMillisecond) + 1
            : throw new ArgumentOutOfRangeException(nameof(ttl), span, "A ttl must be positive, or null for none.");
    }

    /// <summary>A <c>ttl</c> as it is sent. A node refuses one without a unit.</summary>
    public static string WithUnit(long milliseconds) => milliseconds.ToString(CultureInfo.InvariantCulture) + "ms";

    /// <summary>The store's times reach beyond the year 9999.</summary>
    public static DateTimeOffset? FromUnixMilliseconds(long? time) => time is { } value
        ? DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(value, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()))
        : null;
}
