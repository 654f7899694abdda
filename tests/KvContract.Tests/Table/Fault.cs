namespace KvContract.Tests.Table;

internal sealed record Fault(
    string Verdict, string? Why = null, bool Forwards = false, FaultAction Action = FaultAction.Answer,
    MadeUpAnswer? Answer = null, FaultSpan[]? Spans = null, string[]? Calls = null, bool IsFirstRequest = false,
    JsonObject? Client = null);

/// <param name="Problem">The type of a node's problem; null for the page of some other server.</param>
/// <param name="RetryAfter">In seconds.</param>
/// <param name="IsPerOperation">A batch gets 200, and each of its operations this failure.</param>
internal sealed record MadeUpAnswer(
    int Status, string? Problem = null, string? Outcome = null, int? RetryAfter = null, string? Location = null,
    bool IsPerOperation = false);

internal enum FaultAction
{
    Answer,

    /// <summary>Nothing listens at the URL.</summary>
    Refuse,
    Close,
    Reset,
    Hang,

    /// <summary>Sends the node's answer up to the middle of its body, and closes the connection.</summary>
    Cut,

    /// <summary>The same, but leaves the connection open.</summary>
    Stall,

    /// <summary>Passes the request to a node of another ring.</summary>
    Stray,
}

internal enum FaultSpan
{
    Request,
    Node,
    Ring,
}
