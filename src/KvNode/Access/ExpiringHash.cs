using System.Globalization;
using KvMessages.Access;

namespace KvNode.Access;

/// <summary>
/// The <c>sha256</c> of an API key that expires: a marker, the expiry in UTC, and the start of the key's hash.
/// </summary>
/// <remarks>
/// Older releases take these 64 digits for the hash of a key that nobody has. So they refuse this key and serve the
/// others, and their commands keep or remove the entry as a whole. A new field would make them reject the file, with
/// any revocation in it. With the expiry in a comment, they would accept the key for ever.
/// </remarks>
internal static class ExpiringHash
{
    /// <summary>One real hash in 10^12 begins with these digits.</summary>
    public const string Marker = "e000000000";

    private const string TimeFormat = "yyyyMMddHHmmss";

    public static bool IsMarked(string digits) => digits.StartsWith(Marker, StringComparison.Ordinal);

    public static string Shorten(string hash) => hash[..ApiKeyTable.ExpiringHashDigits];

    public static string Format(string hash, DateTimeOffset expires) =>
        Marker + expires.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture) + Shorten(hash);

    /// <param name="digits">64 digits that begin with the marker.</param>
    /// <returns>Null if the expiry is no valid time.</returns>
    public static (string Hash, DateTimeOffset Expires)? Parse(string digits)
    {
        var isValid = DateTimeOffset.TryParseExact(
            digits.AsSpan(Marker.Length, TimeFormat.Length), TimeFormat, CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal, out var expires);
        return isValid ? (digits[^ApiKeyTable.ExpiringHashDigits..], expires) : null;
    }
}
