using System.Globalization;

namespace KvHttp.Responses;

/// <summary>The problems of the API. Types, titles and status codes appear only here and in
/// <see cref="ProtocolProblems"/>.</summary>
internal static class Problems
{
    /// <summary>The cause and the remedy, where tags are compared strongly.</summary>
    public const string WeakTag =
        "a weak ETag, which never matches. A proxy that compresses responses adds the W/: send the tag without it";

    /// <summary>The prefix of each <c>type</c>: a URN, since there is nothing to fetch.</summary>
    public const string Kind = "urn:akka-kv:problem:";

    public static readonly ProblemDocument NotFound = new(
        Kind + "not-found", "Not Found", 404, "none of the replicas that answered has a value for this key");

    public static readonly ProblemDocument Unauthorized = new(
        Kind + "unauthorized", "Unauthorized", 401,
        "the API key is missing or unknown: send it in the header Authorization: Bearer KEY");

    public static ProblemDocument KeyExpired(string date) =>
        Unauthorized.WithDetail($"the API key expired on {date}: ask the ring's operator for a new one");

    public static ProblemDocument Forbidden(string detail) => new(Kind + "forbidden", "Forbidden", 403, detail);

    /// <summary>No redirect: a client that followed it would go on sending its API key in the clear first.</summary>
    public static ProblemDocument HttpsRequired(int port) => new(
        Kind + "https-required", "HTTPS Required", 403,
        $"this port serves only /health/live and /health/ready: use HTTPS on port {port}");

    public static ProblemDocument BadParameter(ParameterError error) =>
        new(Kind + "bad-parameter", "Bad Parameter", 400, error.Detail) { Parameter = error.Parameter };

    public static ProblemDocument BadHeader(string detail) => new(Kind + "bad-parameter", "Bad Parameter", 400, detail);

    public static ProblemDocument NoSuchRoute(string path) => new(
        Kind + "no-such-route", "No Such Route", 400, $"{path} is not a route of this API: {RouteAdvice.For(path)}");

    public static ProblemDocument ConditionUnsupported(string condition) => new(
        Kind + "condition-unsupported", "Condition Unsupported", 400,
        $"a write does not support {condition}: send either If-Match or If-None-Match, with * or ETags");

    public static readonly ProblemDocument BadCondition = new(
        Kind + "bad-condition", "Bad Condition", 400,
        "If-Match must be * or a list of ETags, each in double quotes");

    public static readonly ProblemDocument ReadConditionFailed =
        ConditionFailed("the condition in If-Match or If-Unmodified-Since does not hold");

    public static ProblemDocument WriteConditionFailed(ConditionFailed reply) => ConditionFailed(
        reply.Tag is { } tag
            ? $"the condition does not hold: the key has a value with the ETag {tag}"
            : "the condition does not hold: the key has no value",
        "not-applied");

    public static readonly ProblemDocument IncrementHasCondition = new(
        Kind + "condition-unsupported", "Condition Unsupported", 400,
        "an increment takes no condition: omit the header, or write the new value with a conditional PUT");

    public static readonly ProblemDocument ExpiryNeedsValue = IncrementHasCondition.WithDetail(
        "an expiry change takes no If-None-Match: send If-Match, or no condition");

    public static readonly ProblemDocument PatchHasBody = new(
        Kind + "body-unsupported", "Body Unsupported", 400,
        "a PATCH has no body, since its parameters say what to change: send Content-Length: 0");

    public static ProblemDocument NotAdded(NotAdded reply, long by, CounterBounds? bounds)
    {
        var problem = reply.Reason switch
        {
            AddRefusal.OutOfBounds => OutOfBounds(reply.Value, by, bounds),
            AddRefusal.Overflow => new(
                Kind + "counter-overflow", "Counter Overflow", 409,
                $"the sum would be outside a counter's range, {long.MinValue} to {long.MaxValue}"),
            _ => new(
                Kind + "not-a-counter", "Not a Counter", 409,
                "the key's value is not a 64-bit whole number in decimal text: replace or delete it first"),
        };
        return problem with { Outcome = "not-applied" };
    }

    /// <summary>The bytes are a part of a value, and would replace the whole.</summary>
    public static readonly ProblemDocument PartUnsupported = new(
        Kind + "part-unsupported", "Part Unsupported", 400,
        "a PUT replaces the whole value: Content-Range is not supported");

    public static readonly ProblemDocument ContentEncodingUnsupported = new(
        Kind + "content-encoding-unsupported", "Content Encoding Unsupported", 415,
        "Content-Encoding is not stored with a value, so a GET could not return it: omit the header")
    {
        AcceptEncoding = "identity",
    };

    public static ProblemDocument MethodNotAllowed(string method, string allow) =>
        new(Kind + "method-not-allowed", "Method Not Allowed", 405, $"this route does not support the method {method}")
        {
            Allow = allow,
        };

    public static readonly ProblemDocument LengthRequired = new(
        Kind + "length-required", "Length Required", 411,
        "a PUT must have a Content-Length (0 for an empty value) or Transfer-Encoding: chunked");

    public static ProblemDocument TooLarge(int maxValueSize) =>
        new(Kind + "value-too-large", "Value Too Large", 413, $"the value exceeds the limit of {maxValueSize} bytes")
        {
            MaxValueSize = maxValueSize,
        };

    public static ProblemDocument HostNotAllowed(string method, string name) =>
        new(
            Kind + "origin-not-allowed", "Origin Not Allowed", 403,
            $"this node does not answer under the name {name}, which a foreign web page could have pointed at it. "
            + $"If the name is yours, start the node with KV_ALLOWED_ORIGINS=http://{name} (kv.http.allowed-origins)")
        {
            Outcome = method is "GET" or "HEAD" ? null : "not-applied",
        };

    public static ProblemDocument BadBatch(string detail) => new(Kind + "bad-batch", "Bad Batch", 400, detail);

    public static ProblemDocument BatchTooLarge(string detail) =>
        new(Kind + "batch-too-large", "Batch Too Large", 413, detail);

    public static ProblemDocument ResultsTooLarge(int maxSize) => new(
        Kind + "results-too-large", "Results Too Large", 413,
        $"the values read have reached {maxSize} bytes (kv.batch.max-result-size): request this key again");

    public static ProblemDocument BadTransaction(string detail) =>
        new(Kind + "bad-transaction", "Bad Transaction", 400, detail);

    public static readonly ProblemDocument ViewNotNeeded = new(
        Kind + "view-not-needed", "View Not Needed", 409,
        "the ring has never written a transaction: list without a view, and ask for one again at the end");

    public static readonly ProblemDocument ViewClosed = new(
        Kind + "view-closed", "View Closed", 410,
        "the view is closed or has expired: open another, and list from the start");

    public static readonly ProblemDocument ViewVetoed = ViewClosed with
    {
        Detail = "a transaction has ended the view, because too many nodes were down to keep the old values for it: "
            + "close it, open another, and list from the start",
    };

    public static readonly ProblemDocument OutsideView =
        BadParameter(new("prefix", "prefix must begin with the prefix of the view"));

    public static readonly ProblemDocument DeletionHasCondition = new(
        Kind + "condition-unsupported", "Condition Unsupported", 400,
        "the deletion of a prefix takes no condition: omit the header, or send conditional deletes in a batch");

    public static readonly ProblemDocument DeletionHasBody = new(
        Kind + "body-unsupported", "Body Unsupported", 400,
        "the deletion of a prefix has no body: send prefix, after and limit in the query");

    public static ProblemDocument PartlyDeleted(PageDeletion page, int keys, ProblemDocument cause) => new(
        Kind + "partly-deleted", "Partly Deleted", 504,
        $"of this page's {keys} keys, {page.Deleted} were deleted and {page.Unconfirmed.Count} are unconfirmed "
        + $"({cause.Detail}): delete the unconfirmed keys, and repeat the request")
    {
        Outcome = "unknown",
        Deleted = page.Deleted,
        Unconfirmed = [.. page.Unconfirmed.Select(key => key.ToString())],
    };

    public static ProblemDocument MediaTypeUnsupported(string detail) =>
        new(Kind + "media-type-unsupported", "Media Type Unsupported", 415, detail);

    public static ProblemDocument OtherRing(string method, string wanted, string own) =>
        new(
            Kind + "other-ring", "Other Ring", 421,
            $"the request has Kv-Ring '{wanted}', but the identity of this node's ring is '{own}'. "
            + "Check that all URLs lead to one ring; to use this one, send its identity")
        {
            Outcome = IsWrite(method) ? "not-applied" : null,
        };

    public static ProblemDocument TooManyRequests(string method, HttpSettings settings) =>
        new(
            Kind + "too-many-requests", "Too Many Requests", 429,
            $"this client has reached its limit of {settings.MaxInFlightPerClient} concurrent requests on this node")
        {
            RetryAfter = settings.RetryAfter,
            Outcome = IsWrite(method) ? "not-applied" : null,
        };

    public static readonly ProblemDocument Internal = new(
        Kind + "internal-error", "Internal Server Error", 500,
        "the node failed to handle the request; see its log for the cause");

    public static ProblemDocument NotLive(string reason) => new(Kind + "not-live", "Not Live", 503, reason);

    public static ProblemDocument NotReady(string reason, TimeSpan retryAfter) =>
        new(Kind + "not-ready", "Not Ready", 503, reason) { RetryAfter = retryAfter };

    public static ProblemDocument Unavailable(ClientRequest request, Unavailable reply) => reply.IsEarlyExpiry
        ? new(Kind + "expired-early", "Expired Early", 503, reply.Detail)
        {
            RetryAfter = reply.RetryAfter,
            Outcome = "not-applied",
        }
        : Unavailable(reply.Detail, reply.RetryAfter, IsWrite(request));

    public static ProblemDocument Unavailable(string detail, TimeSpan retryAfter, bool isWrite) =>
        new(Kind + "unavailable", "Service Unavailable", 503, detail)
        {
            RetryAfter = retryAfter,
            Outcome = isWrite ? "not-applied" : null,
        };

    public static ProblemDocument NotEnoughReplicas(ClientRequest request, NotEnoughReplicas reply) =>
        new(Kind + "not-enough-replicas", "Not Enough Replicas", 504, reply.Detail)
        {
            Required = reply.Needed,
            Received = reply.Acks,
            Asked = reply.From,
            Outcome = !IsWrite(request) ? null : reply.OutcomeUnknown ? "unknown" : "not-applied",
        };

    public static ProblemDocument NoReport(TimeSpan timeout) =>
        new(Kind + "no-report", "No Report", 504, $"the report was not ready within {Seconds(timeout)}");

    public static string Seconds(TimeSpan time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s");

    private static bool IsWrite(ClientRequest request) =>
        request is PutEntity or DeleteEntity or AddEntity or ExpireEntity or TransactionRequest;

    private static bool IsWrite(string method) => method is "PUT" or "PATCH" or "DELETE" or "POST";

    private static ProblemDocument OutOfBounds(long counter, long by, CounterBounds? bounds)
    {
        var (side, bound) = by < 0 ? ("below the minimum", bounds?.Min) : ("above the maximum", bounds?.Max);
        var detail = string.Create(
            CultureInfo.InvariantCulture, $"the counter is {counter}, and adding {by} would take it {side} of {bound}");
        return new(Kind + "counter-out-of-bounds", "Counter Out of Bounds", 409, detail)
        {
            Counter = counter.ToString(CultureInfo.InvariantCulture),
        };
    }

    private static ProblemDocument ConditionFailed(string detail, string? outcome = null) =>
        new(Kind + "precondition-failed", "Precondition Failed", 412, detail) { Outcome = outcome };
}
