using System.Globalization;

namespace KvHttp.Queries;

/// <summary>A length of time as clients write it: milliseconds, or a number and a unit, as in <c>1.5s</c>.</summary>
internal static class DurationText
{
    /// <summary>Completes a message that begins "ttl must be".</summary>
    public const string Forms =
        "a number with the unit ms, s, m, h or d, as in 60s, and no fraction of a millisecond";

    /// <summary>Other stores count a bare time to live in seconds.</summary>
    /// <remarks>A refusal appends a header to send, so the last sentence is for those who can send one.</remarks>
    public const string UnitWarning =
        "a ttl needs its unit (as in 60s or 500ms) because a bare number counts milliseconds. If akka-kv or a client "
        + "package has sent it then you must upgrade that program: clients are upgraded before the nodes. If you "
        + "write your own HTTP requests then add the unit";

    /// <summary>A decimal holds a number of this length exactly, even as the milliseconds of so many days.</summary>
    private const int MaxDigits = 20;

    /// <summary>Fails on a fraction of a millisecond: rounded to 0, a time to live would never end.</summary>
    public static bool TryParse(ReadOnlySpan<byte> text, out long milliseconds)
    {
        if (Digits.TryParse(text, out milliseconds))
            return true;
        var end = text.LastIndexOfAnyInRange((byte)'0', (byte)'9') + 1;
        if (end > MaxDigits
            || UnitOf(text[end..]) is not { } unit
            || !decimal.TryParse(text[..end], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var n))
            return false;
        var total = n * unit;
        if (total > long.MaxValue || !decimal.IsInteger(total))
            return false;
        milliseconds = (long)total;
        return true;
    }

    private static long? UnitOf(ReadOnlySpan<byte> name) => name switch
    {
        [(byte)'m', (byte)'s'] => 1,
        [(byte)'s'] => TimeSpan.MillisecondsPerSecond,
        [(byte)'m'] => TimeSpan.MillisecondsPerMinute,
        [(byte)'h'] => TimeSpan.MillisecondsPerHour,
        [(byte)'d'] => TimeSpan.MillisecondsPerDay,
        _ => null,
    };
}
