using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace KvHttp.Responses;

/// <summary>
/// An error body, <c>application/problem+json</c> (RFC 9457): four common fields, plus extensions for each kind of
/// problem. The writer of ASP.NET Core would send it chunked and add a trace id.
/// </summary>
/// <param name="Type">Names the kind of problem; a program may rely on it.</param>
/// <param name="Title">The kind of problem in a few words, always the same.</param>
/// <param name="Status">The status code.</param>
/// <param name="Detail">This occurrence, for a person.</param>
internal sealed record ProblemDocument(string Type, string Title, int Status, string Detail)
{
    public const string ContentType = "application/problem+json" + ContentTypes.InUtf8;

    /// <summary>People read details in a terminal, where the default's escapes would hide each + and &amp;.</summary>
    private static readonly ProblemJson Readable =
        new(new(ProblemJson.Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });

    private byte[]? _json;

    /// <summary>The body, cached so that a constant problem is serialized only once.</summary>
    [JsonIgnore]
    public ReadOnlyMemory<byte> Json =>
        _json ??= JsonSerializer.SerializeToUtf8Bytes(this, Readable.ProblemDocument);

    /// <summary>The query parameter at fault.</summary>
    public string? Parameter { get; init; }

    /// <summary>The index of the operation at fault in a batch or transaction, from 0.</summary>
    public int? Operation { get; init; }

    /// <summary>The tag of the value for which a transaction's condition is false.</summary>
    public string? Version { get; init; }

    /// <summary>The JSON field at fault.</summary>
    public string? Member { get; init; }

    /// <summary>For a write: <c>unknown</c> (it may still become visible) or <c>not-applied</c>.</summary>
    public string? Outcome { get; init; }

    /// <summary>The counter that an increment has found. Text, since many parsers round numbers above 2^53.</summary>
    public string? Counter { get; init; }

    /// <summary>Replicas that had to confirm.</summary>
    public int? Required { get; init; }

    /// <summary>Replicas that confirmed.</summary>
    public int? Received { get; init; }

    /// <summary>Replicas that were asked.</summary>
    public int? Asked { get; init; }

    /// <summary>The longest value taken, in bytes.</summary>
    public int? MaxValueSize { get; init; }

    /// <summary>The keys of a prefix that this request has deleted.</summary>
    public int? Deleted { get; init; }

    /// <summary>The keys whose deletes have an unknown outcome.</summary>
    public string[]? Unconfirmed { get; init; }

    /// <summary>The <c>Retry-After</c> header of a 429 or 503.</summary>
    [JsonIgnore]
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The <c>Allow</c> header of a 405.</summary>
    [JsonIgnore]
    public string? Allow { get; init; }

    /// <summary>The <c>Accept-Encoding</c> header of a 415.</summary>
    [JsonIgnore]
    public string? AcceptEncoding { get; init; }

    /// <summary>A copy without the cached body, which <c>with</c> alone would keep.</summary>
    public ProblemDocument WithDetail(string detail) => this with { Detail = detail, _json = null };
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ProblemDocument))]
internal sealed partial class ProblemJson : JsonSerializerContext;
