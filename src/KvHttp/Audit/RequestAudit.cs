namespace KvHttp.Audit;

/// <summary>
/// Collects the audit records of one request. Routes only add what the status code cannot tell, so a request is
/// recorded however it ends.
/// </summary>
internal sealed class RequestAudit(Auditor auditor, AuditSubject request, AuditClient client)
{
    private AuditSubject[]? _operations;
    private AuditResult[]? _results;
    private bool[]? _isWritten;

    /// <summary>False = the records of the request's operations replace its own.</summary>
    public bool HasOwnRecord { get; init; }

    /// <summary>What a single write has stored.</summary>
    public Version? Version { get; set; }

    /// <summary>The confirmed deletes of a prefix.</summary>
    public int? Deleted { get; set; }

    /// <summary>Operations are recorded as they end, which may be after the response has begun.</summary>
    public bool IsPiecemeal => _isWritten is not null;

    /// <summary>Call before the operations run. Without results of their own, they end as the request does.</summary>
    public void Expect(AuditSubject[] operations) => _operations = operations;

    /// <param name="results">In the order of the operations.</param>
    public void Report(AuditResult[] results) => _results = results;

    /// <summary>Records one of the expected operations now. <see cref="Write"/> then leaves it out.</summary>
    public void WriteOne(int index, AuditResult result, string? traceId)
    {
        _isWritten ??= new bool[_operations!.Length];
        _isWritten[index] = true;
        WriteOperation(client with { TraceId = traceId }, _operations![index], result);
    }

    public void Write(AuditResult answer, string? traceId)
    {
        var traced = client with { TraceId = traceId };
        if (_operations is null || HasOwnRecord)
            auditor.Write(traced, request, answer with { Version = Version }, via: null, Deleted);
        for (var i = 0; i < _operations?.Length; i++)
        {
            if (_isWritten?[i] is not true)
                WriteOperation(traced, _operations[i], _results?[i] ?? answer);
        }
    }

    private void WriteOperation(AuditClient traced, AuditSubject operation, AuditResult result)
    {
        if (auditor.Covers(operation))
            auditor.Write(traced, operation, result, request.Operation, deleted: null);
    }
}
