using System.Globalization;

namespace KvHttp.Batches;

/// <summary>
/// The time after which a batch's client has given up. A node that has hung cannot tell how long a request has lain in
/// its socket, and would otherwise apply it over later writes.
/// </summary>
internal static class BatchExpiry
{
    public const string Header = "Kv-Not-After";
    public const string TimeHeader = "Kv-Time";

    /// <returns>Unix milliseconds; null if the header is malformed.</returns>
    public static long? In(IHeaderDictionary headers) => !headers.TryGetValue(Header, out var text) ? long.MaxValue
        : long.TryParse(text.ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var time) ? time
        : null;

    /// <returns>Null while work may start.</returns>
    public static string? WhyLate(long expiry, DateTimeOffset now) =>
        now.ToUnixTimeMilliseconds() - expiry is > 0 and var late
            ? $"the time in {Header} passed {late} ms ago by the ring's time"
            : null;

    /// <summary>Lets the client state the next expiry in ring time. A proxy may replace <c>Date</c>.</summary>
    public static void TellTime(HttpResponse response, TimeProvider time) =>
        response.Headers[TimeHeader] = time.GetUtcNow().ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);
}
