using KvHttp.Audit;

namespace KvHttp.Batches;

/// <summary>Tells a request's <see cref="RequestAudit"/> of its operations, if it has one.</summary>
internal static class BatchAudit
{
    public static void Expect(HttpContext context, IReadOnlyList<BatchOperation> operations) =>
        Exchange.Of(context).Audit?.Expect([.. operations.Select(SubjectOf)]);

    public static void Report(HttpContext context, BatchResult[] results) => Exchange.Of(context).Audit?.Report(
        Array.ConvertAll(results, static result => new AuditResult(result.Status, result.Problem, result.Stored)));

    private static AuditSubject SubjectOf(BatchOperation operation)
    {
        var subject = AuditSubject.Of(operation.Options.Operation, operation.Options.Key.ToString());
        return operation.IsCheck ? subject with { Operation = "check" } : subject;
    }
}
