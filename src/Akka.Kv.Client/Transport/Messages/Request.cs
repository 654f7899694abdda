using Akka.Kv.Client.Transport.SendOnce;

namespace Akka.Kv.Client.Transport.Messages;

/// <summary>What to send, to whichever node.</summary>
/// <param name="Target">The path and query.</param>
internal sealed record Request(HttpMethod Method, string Target)
{
    public static Request Probe { get; } = new(HttpMethod.Get, "/health/ready");

    public static Request Lookup { get; } = new(HttpMethod.Get, "/v0/ring");

    public static Request Report { get; } = new(HttpMethod.Get, "/v0/cluster?brief=1");

    /// <summary>Every write has one, even if it is empty: see <see cref="SingleUseContent"/>.</summary>
    public ReadOnlyMemory<byte>? Body { get; init; }

    public int BodySize => Body?.Length ?? 0;

    /// <summary>For a write that its owner may withdraw while it is under way; null = each attempt gets one.</summary>
    public WriteTicket? Ticket { get; init; }

    public bool IsJson { get; init; }

    public KvCondition? Condition { get; init; }

    /// <summary>The window of a write without a <see cref="Condition"/>.</summary>
    public string? IfMatch { get; init; }

    /// <summary>See <see cref="NodePool.Begin"/>.</summary>
    public RoutingKey? Key { get; init; }

    /// <summary>See <see cref="Call.Prefer"/>.</summary>
    public Node? PreferredNode { get; init; }

    public string? LastEventId { get; init; }

    /// <summary>A node refuses the request if it does not know one of its parameters.</summary>
    public bool IsStrict { get; init; }

    /// <summary>When a batch expires, in Unix milliseconds.</summary>
    public long? NotAfter { get; init; }

    /// <summary>The body is read as it comes, and the reader disposes of the response.</summary>
    public bool IsStream { get; init; }

    /// <summary>Asks for lines of JSON. If the answer has them, this gets each as it comes, and no body.</summary>
    public Action<Answer, ReadOnlySpan<byte>>? TakeLine { get; init; }

    /// <summary>Null if every attempt is sent as this request.</summary>
    public ICarrier? Carrier { get; init; }

    /// <summary>How long the node may hold the request before it starts to answer.</summary>
    public TimeSpan Wait { get; init; }
}

/// <param name="NeedsBallot">The request is a conditional write or a PATCH.</param>
internal readonly record struct RoutingKey(string Text, bool NeedsBallot = false);

/// <summary>What one attempt has brought.</summary>
/// <param name="Failure">Null if there is a value.</param>
internal readonly record struct Attempt<T>(T Value, Failure? Failure);

/// <summary>A response that is no failure: a success, 304, or a node's own 404, 412, or 409 at a bound.</summary>
/// <param name="Body">Empty for a stream.</param>
internal sealed record Answer(Node Node, HttpResponseMessage Response, byte[] Body)
{
    /// <summary>In a shared request: the result that stands for one call's status and headers.</summary>
    public WireResult? Result { get; init; }

    public HttpStatusCode Status => Result is null ? Response.StatusCode : (HttpStatusCode)Result.Status;

    public string? Version => Result is null ? Header("ETag") : Result.Version;

    /// <summary>In Unix milliseconds.</summary>
    public long? ExpiresAt => Result is not null ? Result.ExpiresAt
        : long.TryParse(Header("Kv-Expires-At"), CultureInfo.InvariantCulture, out var time) ? time
        : null;

    /// <summary>See <see cref="WriteTicket.MayAnswerRepeat"/>.</summary>
    public bool MayBeOfRepeat { get; init; }

    public string? Header(string name) =>
        Response.Headers.NonValidated.TryGetValues(name, out var values) ? values.ToString() : null;
}
