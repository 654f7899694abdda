using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace KvHttp.Store;

/// <summary>
/// Evaluates the conditional headers of a GET or HEAD that would otherwise succeed, in the order of RFC 9110, 13.2.2.
/// <c>If-Modified-Since</c> always holds: a value may change twice within a second.
/// </summary>
internal static class ReadConditions
{
    /// <param name="tag">The response's <c>ETag</c>; null = it has none.</param>
    /// <param name="modified">Its <c>Last-Modified</c> in seconds since the Unix epoch; null = it has none.</param>
    /// <returns>The status: 200, 304 or 412.</returns>
    public static int Evaluate(IHeaderDictionary headers, string? tag, long? modified)
    {
        var holds = headers.IfMatch is { Count: > 0 } match
            ? MatchesStrongly(EntityTag.Elements(match), tag)
            : !IsModifiedSince(headers.IfUnmodifiedSince, modified);
        return !holds ? 412 : EntityTag.Matches(headers.IfNoneMatch, tag) ? 304 : 200;
    }

    /// <summary>A malformed header is false (13.1.1).</summary>
    private static bool MatchesStrongly(List<string> elements, string? tag) =>
        elements is ["*"] || (tag is not null && elements.Contains(tag) && elements.TrueForAll(EntityTag.IsWellFormed));

    /// <summary>Anything but one date is no condition (13.1.4).</summary>
    private static bool IsModifiedSince(StringValues header, long? modified) =>
        header.Count == 1 && HeaderUtilities.TryParseDate(header[0], out var date)
        && modified > date.ToUnixTimeSeconds();
}
