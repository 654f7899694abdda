using KvHttp.Logging;
using KvMessages.Access;

namespace KvHttp.Audit;

/// <summary>Decides which requests the audit log records. Read <see cref="RequestAudit"/> next.</summary>
internal sealed class Auditor(HttpSettings settings, ILoggerFactory loggers)
{
    private readonly ILogger _log = loggers.CreateLogger(AuditRecord.Category);
    private readonly string[] _writes = [.. settings.AuditedWrites];
    private readonly string[] _reads = [.. settings.AuditedReads];

    /// <summary>Allocates nothing while no prefix is audited, except for the deletion of a prefix.</summary>
    /// <returns>Null if the request gets no record.</returns>
    public RequestAudit? Begin(HttpRequest request, string? route, Operation? operation, in AuditClient client)
    {
        if (route is null)
            return null;
        var isDeletion = RouteSubjects.IsPrefixDeletion(route, request);
        var isOff = _reads.Length == 0 && (_writes.Length == 0 || request.Method is "GET" or "HEAD");
        if ((isOff && !isDeletion) || RouteSubjects.Of(route, request, operation) is not { } subject)
            return null;
        return isDeletion || RouteSubjects.HasKeysInBody(route) || Covers(subject)
            ? new RequestAudit(this, subject, client) { HasOwnRecord = isDeletion }
            : null;
    }

    public bool Covers(in AuditSubject subject)
    {
        foreach (var prefix in subject.IsWrite ? _writes : _reads)
        {
            if (subject.Overlaps(prefix))
                return true;
        }

        return false;
    }

    /// <param name="via">The operation of the whole request, if the subject is a part of it.</param>
    /// <param name="deleted">The confirmed deletes of a prefix.</param>
    public void Write(in AuditClient client, in AuditSubject subject, in AuditResult result, string? via, int? deleted)
    {
        var record = new AuditRecord(settings.TimeProvider.GetUtcNow(), subject.IsWrite ? "write" : "read")
            .Add("apiKey", client.ApiKey)
            .Add("client", client.Address)
            .Add("operation", subject.Operation)
            .Add("via", via)
            .Add("key", subject.Key)
            .Add("prefix", subject.Prefix)
            .Add("after", subject.After?.ToString())
            .Add("start", subject.Start?.ToString())
            .Add("end", subject.End?.ToString())
            .Add("outcome", result.OutcomeFor(subject.IsWrite))
            .Add("status", result.Status)
            .Add("deleted", deleted)
            .Add("version", result.Version?.ToString())
            .Add("traceId", client.TraceId)
            .Finish();
        if (subject.IsWrite)
            HttpLog.AuditedWrite(_log, record);
        else
            HttpLog.AuditedRead(_log, record);
    }
}
