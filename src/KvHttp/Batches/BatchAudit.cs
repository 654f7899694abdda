using KvHttp.Audit;

namespace KvHttp.Batches;

/// <summary>Tells a request's <see cref="RequestAudit"/> of its operations, if it has one.</summary>
internal static class BatchAudit
{
    public static void Expect(HttpContext context, IReadOnlyList<BatchOperation> operations) =>
        Exchange.Of(context).Audit?.Expect([.. operations.Select(SubjectOf)]);

    public static void Report(HttpContext context, BatchResult[] results) =>
        Exchange.Of(context).Audit?.Report(Array.ConvertAll(results, ResultOf));

    /// <summary>Records one operation at once, since its result leaves before the others have ended.</summary>
    public static void Write(Exchange exchange, int index, in BatchResult result) =>
        exchange.Audit?.WriteOne(index, ResultOf(result), RequestSpan.TraceIdOf(exchange));

    private static AuditResult ResultOf(BatchResult result) => new(result.Status, result.Problem, result.Stored);

    private static AuditSubject SubjectOf(BatchOperation operation)
    {
        var subject = AuditSubject.Of(operation.Options.Operation, operation.Options.Key.ToString());
        return operation.IsCheck ? subject with { Operation = "check" } : subject;
    }
}
