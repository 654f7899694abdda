using System.Globalization;
using Microsoft.Extensions.Primitives;

namespace KvHttp.Responses;

/// <summary>Formats a version as an <c>ETag</c>, and matches it against conditional headers.</summary>
internal static class EntityTag
{
    /// <summary>The version's 16 hex digits in quotes.</summary>
    public static string Of(Version version) => string.Create(18, version.Value, static (text, value) =>
    {
        text[0] = '"';
        value.TryFormat(text[1..], out _, "x16", CultureInfo.InvariantCulture);
        text[17] = '"';
    });

    /// <summary>
    /// True if one of an <c>If-None-Match</c> header's tags is the entity's, or is the star. Weak tags match too
    /// (RFC 9110, 13.1.2).
    /// </summary>
    public static bool Matches(StringValues condition, string tag)
    {
        foreach (var line in condition)
        {
            foreach (var range in line.AsSpan().Split(','))
            {
                var candidate = line.AsSpan()[range].Trim();
                if (candidate.StartsWith("W/", StringComparison.Ordinal))
                    candidate = candidate[2..];
                if (candidate is "*" || candidate.SequenceEqual(tag))
                    return true;
            }
        }

        return false;
    }
}
