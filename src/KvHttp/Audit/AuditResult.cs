using KvMessages.Access;

namespace KvHttp.Audit;

/// <summary>How a request, or one of its operations, has ended.</summary>
/// <param name="Status">Null if there was no answer.</param>
/// <param name="Problem">Needed only with 504, which leaves open whether a write was applied.</param>
/// <param name="Version">What a write has stored.</param>
internal readonly record struct AuditResult(int? Status, ProblemDocument? Problem = null, Version? Version = null)
{
    public string OutcomeFor(bool isWrite) => Status switch
    {
        < 400 => AuditOutcome.Ok,
        404 when !isWrite => AuditOutcome.Ok,
        < 500 or 501 or 503 => AuditOutcome.Refused,
        _ when !isWrite => AuditOutcome.Failed,
        _ => Problem is { Outcome: "not-applied" } ? AuditOutcome.Refused : AuditOutcome.Unknown,
    };
}
