using Microsoft.Net.Http.Headers;

namespace KvHttp.Responses;

/// <summary>Each text names its charset: some clients, such as Python's <c>requests</c>, assume Latin-1.</summary>
internal static class ContentTypes
{
    public const string InUtf8 = "; charset=utf-8";
    public const string Json = "application/json" + InUtf8;
    public const string Text = "text/plain" + InUtf8;
    public const string JsonLinesType = "application/x-ndjson";
    public const string JsonLines = JsonLinesType + InUtf8;

    /// <summary>True if <c>Accept</c> names the type itself, with a quality other than 0.</summary>
    public static bool Accepts(this HttpRequest request, string mediaType) =>
        request.Headers.Accept == mediaType
        || (MediaTypeHeaderValue.TryParseList(request.Headers.Accept, out var types) && types.Any(
            type => type.MediaType.Equals(mediaType, StringComparison.OrdinalIgnoreCase) && type.Quality is not 0));
}
