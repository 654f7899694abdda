using System.Buffers;

namespace KvCommands.Bulk.Formats;

/// <summary>How all formats spell bytes and times. A <see cref="FormatException"/> is for the user.</summary>
internal static class Cells
{
    private const int MaxQuoteLength = 60;

    private static readonly string[] TimeFormats =
    [
        .. from separator in (string[])["'T'", " "]
           from time in (string[])["HH:mm:ss.FFFFFFF", "HH:mm"]
           from zone in (string[])["'Z'", "zzz"]
           select $"yyyy-MM-dd{separator}{time}{zone}",
    ];

    /// <summary>Unicode has no control character beyond U+009F.</summary>
    private static readonly SearchValues<char> Controls = SearchValues.Create(
        string.Concat(Enumerable.Range(0, 0xA0).Select(code => (char)code).Where(char.IsControl).Except("\t\r\n")));

    public static UTF8Encoding Utf8 { get; } = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <returns>Null if the value is better written as Base64.</returns>
    public static string? AsText(byte[] value) =>
        System.Text.Unicode.Utf8.IsValid(value) && Utf8.GetString(value) is var text
        && !text.AsSpan().ContainsAny(Controls)
            ? text
            : null;

    public static string KeyOf(byte[] bytes) => System.Text.Unicode.Utf8.IsValid(bytes)
        ? Utf8.GetString(bytes)
        : throw new FormatException(
            $"The key is not UTF-8, which the store requires. In Base64 it is {Quote(Convert.ToBase64String(bytes))}.");

    public static byte[] FromBase64(string text, string what)
    {
        try
        {
            return Convert.FromBase64String(text);
        }
        catch (FormatException e)
        {
            throw new FormatException($"The {what} {Quote(text)} is not Base64.", e);
        }
    }

    public static string Time(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    /// <summary>A time without a zone, or in a local order of day and month, would have to be guessed.</summary>
    public static DateTimeOffset? ParseTime(string text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return null;
        return TryParseTime(text, out var time)
            ? time
            : throw new FormatException(
                $"The expiry {Quote(text)} is not an ISO 8601 time with a zone. Write it as 2030-01-31T12:00:00Z.");
    }

    /// <inheritdoc cref="ParseTime"/>
    public static bool TryParseTime(string text, out DateTimeOffset time) => DateTimeOffset.TryParseExact(
        text.Trim(), TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out time);

    /// <summary>Makes <c>expiresAt</c>, <c>Expires At</c> and <c>EXPIRES_AT</c> one name.</summary>
    public static string Name(string text) => string.Concat(
        text.Where(c => !char.IsWhiteSpace(c) && c is not ('_' or '-' or '\uFEFF'))).ToLowerInvariant();

    /// <summary>A piece of the input, short enough for a message.</summary>
    public static string Quote(string text) =>
        text.Length > MaxQuoteLength ? $"'{text[..MaxQuoteLength]}...'" : $"'{text}'";
}
