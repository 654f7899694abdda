using System.Text;
using Microsoft.Net.Http.Headers;

namespace KvHttp.Batches;

/// <summary>The media type and encoding of JSON. Undecodable bytes are never replaced: that would alter keys.</summary>
internal static class JsonBody
{
    private static readonly Encoding Utf16 = Strict("utf-16le");
    private static readonly Encoding Utf16BigEndian = Strict("utf-16be");

    /// <summary>A browser posts other types to any origin without asking, so any web page could write.</summary>
    /// <param name="subject">The kind of request, for the message.</param>
    /// <returns>Null, or why the request is refused.</returns>
    public static ProblemDocument? CheckType(string? contentType, out Encoding charset, string subject = "batch")
    {
        charset = Encoding.UTF8;
        if (!MediaTypeHeaderValue.TryParse(contentType, out var type)
            || !type.MediaType.Equals("application/json", StringComparison.OrdinalIgnoreCase))
            return Problems.MediaTypeUnsupported($"a {subject} needs the header Content-Type: application/json");

        var name = HeaderUtilities.RemoveQuotes(type.Charset).ToString().ToLowerInvariant();
        try
        {
            if (name is not ("" or "utf-8" or "utf8"))
                charset = Strict(name);
            return null;
        }
        catch (Exception unknown) when (unknown is ArgumentException or NotSupportedException)
        {
            return Problems.MediaTypeUnsupported($"the charset {name} is not supported: send UTF-8");
        }
    }

    /// <summary>A byte order mark overrides the charset. UTF-8 is left for the parser to validate.</summary>
    /// <exception cref="DecoderFallbackException">The body is not in its encoding.</exception>
    public static ReadOnlySpan<byte> ToUtf8(byte[] body, Encoding charset)
    {
        var encoding = body switch
        {
            [0xEF, 0xBB, 0xBF, ..] => Encoding.UTF8,
            [0xFF, 0xFE, not 0, ..] => Utf16,
            [0xFE, 0xFF, ..] => Utf16BigEndian,
            _ => charset,
        };
        ReadOnlySpan<byte> utf8 = encoding is UTF8Encoding ? body : Encoding.Convert(encoding, Encoding.UTF8, body);
        return utf8 is [0xEF, 0xBB, 0xBF, .. var text] ? text : utf8;
    }

    private static Encoding Strict(string name) =>
        Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
}
