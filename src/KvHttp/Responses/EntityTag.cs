using System.Buffers;
using System.Globalization;
using Microsoft.Extensions.Primitives;

namespace KvHttp.Responses;

/// <summary>Formats an <c>ETag</c>, and reads the lists of tags in conditional headers (RFC 9110, 8.8.3).</summary>
internal static class EntityTag
{
    private const int Length = 18;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdef");

    /// <summary>The tag's 16 hex digits in quotes.</summary>
    public static string Of(Version tag) => string.Create(Length, tag.Value, static (text, value) =>
    {
        text[0] = '"';
        value.TryFormat(text[1..], out _, "x16", CultureInfo.InvariantCulture);
        text[^1] = '"';
    });

    /// <summary>The inverse of <see cref="Of"/>. Null for any other text, so also for a weak tag.</summary>
    public static Version? Parse(string text) =>
        text is { Length: Length } and ['"', .., '"'] && !text.AsSpan()[1..^1].ContainsAnyExcept(HexDigits)
            ? new Version(ulong.Parse(text.AsSpan()[1..^1], NumberStyles.HexNumber, CultureInfo.InvariantCulture))
            : null;

    /// <summary>Also takes the weak form, which a proxy makes of a tag when it compresses the response.</summary>
    public static Version? ParseWeakly(string text) => Parse(IsWeak(text) ? text[2..] : text);

    /// <summary>Outside headers, a version is a strong or weak tag, or just its digits.</summary>
    public static Version? ParseVersion(string? text) =>
        text is null ? null : ParseWeakly(text) ?? Parse($"\"{text}\"");

    public static bool IsWeak(string text) => text is ['W', '/', ..];

    /// <summary>True for any server's tag, strong or weak.</summary>
    public static bool IsWellFormed(string text) => Opaque(text) is ['"', .. var inside, '"']
        && !inside.ContainsAnyInRange('\0', ' ')
        && !inside.ContainsAny('"', '\x7f');

    /// <summary>
    /// True if one of an <c>If-None-Match</c> header's tags is the entity's, or is the star. Weak tags match too
    /// (RFC 9110, 13.1.2).
    /// </summary>
    /// <param name="tag">Null = the entity has none.</param>
    public static bool Matches(StringValues condition, string? tag)
    {
        if (condition.Count == 0)
            return false;
        foreach (var element in Elements(condition))
        {
            if (element is "*" || (tag is not null && Opaque(element).SequenceEqual(tag)))
                return true;
        }

        return false;
    }

    /// <summary>Splits a header's lines at the commas outside quotes, and drops empty elements.</summary>
    public static List<string> Elements(StringValues header)
    {
        var elements = new List<string>();
        foreach (var line in header)
        {
            var text = line.AsSpan();
            for (var (start, end, isQuoted) = (0, 0, false); end <= text.Length; end++)
            {
                if (end < text.Length && (isQuoted || text[end] != ','))
                {
                    isQuoted ^= text[end] == '"';
                    continue;
                }

                if (text[start..end].Trim(" \t") is { IsEmpty: false } element)
                    elements.Add(element.ToString());
                start = end + 1;
            }
        }

        return elements;
    }

    private static ReadOnlySpan<char> Opaque(ReadOnlySpan<char> tag) => tag is ['W', '/', .. var rest] ? rest : tag;
}
