using System.Globalization;

namespace KvHttp.Queries;

/// <summary>Whole numbers as clients write them: decimal digits and nothing else.</summary>
internal static class Digits
{
    /// <summary>Fails on empty text, on any non-digit, and above 2^63 - 1.</summary>
    public static bool TryParse(ReadOnlySpan<byte> text, out long number) =>
        // long.TryParse ignores trailing zero bytes.
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number) && text[^1] != 0;

    /// <summary>Also takes a sign before the digits.</summary>
    public static bool TryParseSigned(ReadOnlySpan<byte> text, out long number) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number) && text[^1] != 0;
}
