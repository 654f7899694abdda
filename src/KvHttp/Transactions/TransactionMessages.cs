using KvHttp.Batches;

namespace KvHttp.Transactions;

/// <summary>Makes a transaction's request of its parsed operations, and results or a problem of its reply.</summary>
internal static class TransactionMessages
{
    /// <param name="operations">At least one; all have the same quorum.</param>
    public static TransactionRequest RequestOf(IReadOnlyList<BatchOperation> operations, TimeSpan timeout) =>
        new([.. operations.Select(OperationOf)], operations[0].Options.Quorum, timeout)
        {
            Given = operations[0].Options.Given,
        };

    public static BatchResult[] ResultsOf(TransactionRequest request, Committed reply) =>
        [.. request.Operations.Select((operation, index) => ResultOf(operation, reply.Results[index]))];

    /// <param name="reply">Anything but <see cref="Committed"/>.</param>
    public static ProblemDocument ProblemOf(TransactionRequest request, ClientReply reply) => reply switch
    {
        TransactionRefused refused => ProblemOf(refused),
        ResultsTooLarge large => ProblemOf(large, (int)request.MaxResultSize),
        Unsupported or Unavailable or NotEnoughReplicas => EntityReply.ProblemOf(request, reply),
        _ => throw new InvalidOperationException($"{reply.GetType().Name} is not a valid reply to a transaction"),
    };

    private static TransactionOperation OperationOf(BatchOperation parsed) => new(VerbOf(parsed), parsed.Options.Key)
    {
        Value = parsed.Value,
        ExpiresAt = parsed.Options.ExpiresAt,
        TimeToLive = parsed.Options.TimeToLive,
        Condition = parsed.Options.Condition,
        IfValue = parsed.IfValue,
    };

    private static TransactionVerb VerbOf(BatchOperation parsed) => parsed.Options.Operation switch
    {
        Operation.Put => TransactionVerb.Put,
        Operation.Delete => TransactionVerb.Delete,
        _ => parsed.IsCheck ? TransactionVerb.Check : TransactionVerb.Get,
    };

    private static BatchResult ResultOf(TransactionOperation operation, Entry? entry) => operation.Verb switch
    {
        TransactionVerb.Check => new(operation.Key, 200, entry?.Tag),
        TransactionVerb.Get => new(operation.Key, entry is null ? 404 : 200, entry?.Tag, entry),
        TransactionVerb.Put => new(operation.Key, 201, entry?.Tag) { ExpiresAt = entry?.ExpiresAt },
        _ => new(operation.Key, 202, operation.HasCondition ? entry?.Tag : null),
    };

    private static ProblemDocument ProblemOf(TransactionRefused reply)
    {
        var problem = Problems.WriteConditionFailed(new ConditionFailed(reply.Tag, reply.Acks, reply.From));
        return problem.WithDetail($"operations[{reply.Operation}]: {problem.Detail}") with
        {
            Operation = reply.Operation,
            Version = reply.Tag?.ToString(),
        };
    }

    private static ProblemDocument ProblemOf(ResultsTooLarge reply, int maxSize)
    {
        var detail = $"the keys' present values total at least {reply.Bytes} bytes, but those of a transaction may "
            + $"total only {maxSize} (kv.batch.max-result-size): use fewer keys";
        return Problems.ResultsTooLarge(maxSize).WithDetail(detail) with { Outcome = "not-applied" };
    }
}
