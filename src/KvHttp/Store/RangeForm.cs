using Microsoft.Net.Http.Headers;

namespace KvHttp.Store;

/// <summary>The form in which a range is sent.</summary>
/// <param name="IsJson">Each entry is a line of JSON; otherwise the key, a line feed and the value.</param>
/// <param name="IsChunked">False in HTTP/1.0, where the body ends with the connection.</param>
internal readonly record struct RangeForm(bool IsJson, bool IsChunked)
{
    public const string JsonLines = "application/x-ndjson";

    /// <summary>A last line confirms that the range is complete.</summary>
    public bool HasSummary { get; init; }

    /// <summary>The encoding of the values in lines of JSON.</summary>
    public ValueEncoding Encoding { get; init; }

    public string ContentType => IsJson ? JsonLines + ContentTypes.InUtf8 : "application/octet-stream";

    /// <summary>Chooses JSON lines when <c>Accept</c> names that type with a quality other than 0.</summary>
    public static RangeForm Of(HttpRequest request) => new(
        IsJson: MediaTypeHeaderValue.TryParseList(request.Headers.Accept, out var types) && types.Any(
            type => type.MediaType.Equals(JsonLines, StringComparison.OrdinalIgnoreCase) && type.Quality is not 0),
        IsChunked: !HttpProtocol.IsHttp10(request.Protocol));
}
