using System.Net;

namespace KvTesting.Load;

/// <summary>What came back over HTTP; no status when the connection failed or the client gave up.</summary>
public sealed record Answer(HttpStatusCode? Status, string Body, string? Failure, TimeSpan Took)
{
    /// <summary>What the entity tag says; null without one.</summary>
    public ulong? Version { get; init; }

    /// <summary>
    /// There is no node to talk to. The request may have taken effect all the same: the client sends it once more when
    /// a connection is cut, and says only how that went.
    /// </summary>
    public bool IsRefused { get; init; }

    public bool IsSuccess => (int?)Status is >= 200 and < 300;

    /// <summary>The ring has not served the request this time, which a fault or a busy machine explains.</summary>
    public bool IsUnserved => (int?)Status is null or 503 or 504;

    /// <summary>Whether a conditional write or a transaction may apply, although it is not acknowledged.</summary>
    public bool IsUnknown => Status is null || Body.Contains("\"outcome\":\"unknown\"", StringComparison.Ordinal);

    /// <summary>The header with which a write applies only to the value of this answer.</summary>
    public string IfMatch => Version is { } tag
        ? $"If-Match: \"{tag:x16}\""
        : throw new InvalidOperationException($"the answer has no ETag: {this}");

    /// <summary>How a write with this answer ended.</summary>
    public Outcome WriteOutcome => (int?)Status switch
    {
        >= 200 and < 300 => Outcome.Acknowledged,
        (>= 400 and < 500) or 503 => Outcome.Refused,
        _ => Outcome.Unknown,
    };

    /// <summary>How a read with this answer ended: not found is an answer, too.</summary>
    public Outcome ReadOutcome =>
        IsSuccess || Status == HttpStatusCode.NotFound ? Outcome.Acknowledged : Outcome.Unknown;

    public override string ToString() => $"{(int?)Status} {Failure ?? Body} after {Took.TotalMilliseconds:F0} ms";
}
