namespace Akka.Kv.Client.Transport.Messages;

/// <summary>Why one attempt, or one operation of a batch, did not succeed.</summary>
/// <param name="Text">A sentence that names the node.</param>
internal sealed record Failure(FailureKind Kind, string Text)
{
    /// <summary>The problem of a key that does not count as absent yet, since the clocks have jumped.</summary>
    public const string ExpiredEarly = "expired-early";

    public HttpStatusCode? Status { get; init; }

    public string? ProblemType { get; init; }

    public Problem? Problem { get; init; }

    /// <summary>The answer's header <c>Kv-Time</c>.</summary>
    public string? NodeTime { get; init; }

    public TimeSpan? RetryAfter { get; init; }

    public Exception? Cause { get; init; }

    /// <summary>The node asks for a pause. It may be overloaded, but one that is stopping answers the same.</summary>
    public bool IsBusy => Kind == FailureKind.NotApplied && RetryAfter is not null && ProblemType != "not-ready"
        && Status is HttpStatusCode.ServiceUnavailable or HttpStatusCode.TooManyRequests;

    /// <param name="problem">Null if the answer is not a node's. A proxy may have forwarded the request.</param>
    public static Failure OfAnswer(Node node, HttpStatusCode status, Problem? problem)
    {
        var kind = (int)status switch
        {
            _ when problem?.Outcome == "unknown" => FailureKind.Unknown,
            408 or 421 or 429 => FailureKind.NotApplied,
            // Too large for a proxy, which no retry changes.
            413 or 414 or 431 => FailureKind.Refused,
            // A proxy may lead to its error page that way, after it has forwarded the request.
            302 or 303 or 499 when problem is null => FailureKind.Unknown,
            >= 300 and < 500 or 501 or 505 when problem is null => FailureKind.NotApplied,
            >= 300 and < 500 or 501 or 505 => FailureKind.Refused,
            // The node is well and serves other keys, and the wait may be far longer than a call.
            503 when problem?.Name == ExpiredEarly => FailureKind.Refused,
            503 when problem is not null => FailureKind.NotApplied,
            _ => problem?.Outcome == "not-applied" ? FailureKind.NotApplied : FailureKind.Unknown,
        };
        var text = problem is null
            ? $"{node} answered {(int)status}, but not as an Akka.Kv node does. Check the URL and any proxy."
            : $"{node} answered {(int)status} {problem.Name}: {problem.Detail?.TrimEnd('.')}.";
        return new(kind, text) { Status = status, ProblemType = problem?.Name };
    }

    public static Failure OfPossibleRepeat(Node node, HttpStatusCode status)
    {
        var text = $"{node} answered {(int)status}, but a handler of the HttpClient copied the write, and may have "
            + "sent it twice. Add that handler through AddKvClient, which prevents repeats.";
        return new(FailureKind.Unknown, text) { Status = status };
    }

    public KvException AsRefusal() => ProblemType == ExpiredEarly
        ? AsUnavailable("The write was not applied.")
        : new KvRefusedException(Text, Cause) { StatusCode = Status, ProblemType = ProblemType };

    public KvException AsUnavailable(string summary) =>
        new KvUnavailableException($"{summary} {Text}", Cause) { StatusCode = Status, ProblemType = ProblemType };

    public KvException AsUnknownOutcome() =>
        new KvOutcomeUnknownException($"The write may or may not be applied. {Text}", Cause)
        {
            StatusCode = Status,
            ProblemType = ProblemType,
        };
}

internal enum FailureKind
{
    /// <summary>Nothing was written, and every node would answer the same.</summary>
    Refused,

    /// <summary>Nothing was written, and another try may succeed.</summary>
    NotApplied,

    /// <summary>Nothing was written, and this node is of no use to the call: its certificate is not trusted.</summary>
    Untrusted,

    /// <summary>A write may have been applied.</summary>
    Unknown,
}
