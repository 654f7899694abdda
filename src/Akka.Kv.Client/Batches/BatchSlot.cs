namespace Akka.Kv.Client.Batches;

/// <summary>One operation, and what its attempts have brought so far.</summary>
internal sealed class BatchSlot(KvOperation operation)
{
    /// <summary>The first attempt that may have written.</summary>
    private Failure? _open;

    public KvOperation Operation { get; } = operation switch
    {
        null => throw new ArgumentException("An operation is null."),
        { IsCheck: true } or { IsGet: true, Condition: not null } or { Condition.Base64: not null } =>
            throw new ArgumentException(
                "A batch takes no check, conditional get or condition on a value: use TransactAsync."),
        _ => operation,
    };

    /// <summary>Null while it may be sent again.</summary>
    public KvResult? Result { get; private set; }

    /// <summary>After an attempt without outcome, a failed condition may be that attempt's own doing.</summary>
    public void Complete(KvResult result) => Result = _open is not null && result.Outcome != KvOutcome.Succeeded
        ? KvResult.Of(Operation, _open.AsUnknownOutcome())
        : result;

    public void Fail(KvException error) => Result = KvResult.Of(Operation, _open?.AsUnknownOutcome() ?? error);

    /// <summary>Ends the operation, unless it is safe and useful to send it again.</summary>
    public void Failed(Failure failure)
    {
        if (failure.Kind == FailureKind.Unknown)
            Doubt(failure);
        if (failure.Kind == FailureKind.Refused || (_open is not null && Operation.Condition?.Expected is null))
            Fail(failure.AsRefusal());
    }

    /// <summary>An attempt may have written.</summary>
    public void Doubt(Failure failure)
    {
        if (Operation.Kind != OperationKind.Get)
            _open ??= failure;
    }
}
