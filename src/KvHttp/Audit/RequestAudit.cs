namespace KvHttp.Audit;

/// <summary>
/// Collects the audit records of one request. Routes only add what the status code cannot tell, so a request is
/// recorded however it ends.
/// </summary>
internal sealed class RequestAudit(Auditor auditor, AuditSubject request, AuditClient client)
{
    private AuditSubject[]? _operations;
    private AuditResult[]? _results;

    /// <summary>False = the records of the request's operations replace its own.</summary>
    public bool HasOwnRecord { get; init; }

    /// <summary>What a single write has stored.</summary>
    public Version? Version { get; set; }

    /// <summary>The confirmed deletes of a prefix.</summary>
    public int? Deleted { get; set; }

    /// <summary>Call before the operations run. Without results of their own, they end as the request does.</summary>
    public void Expect(AuditSubject[] operations) => _operations = operations;

    /// <param name="results">In the order of the operations.</param>
    public void Report(AuditResult[] results) => _results = results;

    public void Write(AuditResult answer, string? traceId)
    {
        var traced = client with { TraceId = traceId };
        if (_operations is null || HasOwnRecord)
            auditor.Write(traced, request, answer with { Version = Version }, via: null, Deleted);
        for (var i = 0; i < _operations?.Length; i++)
        {
            if (auditor.Covers(_operations[i]))
                auditor.Write(traced, _operations[i], _results?[i] ?? answer, request.Operation, deleted: null);
        }
    }
}
