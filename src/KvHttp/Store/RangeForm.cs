namespace KvHttp.Store;

/// <summary>The form in which a range is sent.</summary>
/// <param name="IsJson">Each entry is a line of JSON; otherwise the key, a line feed and the value.</param>
/// <param name="IsChunked">False in HTTP/1.0, where the body ends with the connection.</param>
internal readonly record struct RangeForm(bool IsJson, bool IsChunked)
{
    /// <summary>A last line confirms that the range is complete.</summary>
    public bool HasSummary { get; init; }

    /// <summary>The encoding of the values in lines of JSON.</summary>
    public ValueEncoding Encoding { get; init; }

    public string ContentType => IsJson ? ContentTypes.JsonLines : "application/octet-stream";

    public static RangeForm Of(HttpRequest request) => new(
        IsJson: request.Accepts(ContentTypes.JsonLinesType),
        IsChunked: !HttpProtocol.IsHttp10(request.Protocol));
}
