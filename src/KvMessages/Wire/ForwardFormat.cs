using Google.Protobuf;
using KvMessages.Client;

namespace KvMessages.Wire;

/// <summary>Maps a <see cref="ForwardTransaction"/> to kv.proto and back.</summary>
internal static class ForwardFormat
{
    /// <summary>A verb is sent as its index here, so the order never changes.</summary>
    private static readonly TransactionVerb[] Verbs =
        [TransactionVerb.Check, TransactionVerb.Get, TransactionVerb.Put, TransactionVerb.Delete, TransactionVerb.Add];

    public static Proto.ForwardTransaction Write(ForwardTransaction forward)
    {
        var proto = new Proto.ForwardTransaction
        {
            Operations = { forward.Operations.Select(Write) },
            Origin = forward.Origin,
            Number = forward.Number,
            TargetRun = forward.TargetRun,
            UntilMs = forward.Until.Ticks / TimeSpan.TicksPerMillisecond,
            MaxResultSize = forward.MaxResultSize,
            Ring = forward.Ring,
        };
        if (forward.Trace is { } trace)
            proto.Trace = trace;
        return proto;
    }

    public static ForwardTransaction Read(Proto.ForwardTransaction proto) =>
        proto.Operations.Count is 0 or > TransactionRequest.MaxOperations
            ? throw new SerializationException($"a forwarded transaction has {proto.Operations.Count} operations")
            : new([.. proto.Operations.Select(Read)])
            {
                Origin = proto.Origin,
                Number = proto.Number,
                TargetRun = proto.TargetRun,
                Until = Valid.Clock(proto.UntilMs),
                MaxResultSize = proto.MaxResultSize,
                Ring = proto.Ring,
                Trace = proto.HasTrace ? proto.Trace : null,
            };

    private static Proto.TransactionOperation Write(TransactionOperation operation)
    {
        var proto = new Proto.TransactionOperation
        {
            Verb = (uint)Array.IndexOf(Verbs, operation.Verb),
            Key = ToProto.Wrap(operation.Key),
            Value = UnsafeByteOperations.UnsafeWrap(operation.Value),
            By = operation.By,
            Condition = operation.Condition is { } condition ? Write(condition) : null,
        };
        if (operation.ExpiresAt is { } expiresAt)
            proto.ExpiresAt = expiresAt;
        if (operation.TimeToLive is { } timeToLive)
            proto.TtlMs = timeToLive;
        if (operation.Bounds?.Min is { } min)
            proto.Min = min;
        if (operation.Bounds?.Max is { } max)
            proto.Max = max;
        if (operation.IfValue is { } expected)
            proto.IfValue = UnsafeByteOperations.UnsafeWrap(expected);
        return proto;
    }

    private static TransactionOperation Read(Proto.TransactionOperation proto)
    {
        if (proto.Verb >= Verbs.Length)
            throw new SerializationException($"an operation has the unknown verb {proto.Verb}");
        var operation = new TransactionOperation(Verbs[proto.Verb], Valid.Key(proto.Key.Span))
        {
            Value = proto.Value.Memory,
            ExpiresAt = proto.HasExpiresAt ? proto.ExpiresAt : null,
            TimeToLive = proto.HasTtlMs ? proto.TtlMs : null,
            By = proto.By,
            Bounds = proto.HasMin || proto.HasMax
                ? new CounterBounds(proto.HasMin ? proto.Min : null, proto.HasMax ? proto.Max : null)
                : null,
            Condition = proto.Condition is { } condition ? Read(condition) : null,
        };
        // In a conditional expression, null would become an empty value.
        return proto.HasIfValue ? operation with { IfValue = proto.IfValue.Memory } : operation;
    }

    private static Proto.Condition Write(Condition condition) => new()
    {
        IsNegated = condition.IsNegated,
        IsAny = condition.Tags is null,
        Tags = { condition.Tags?.Select(tag => tag.Value) ?? [] },
    };

    private static Condition Read(Proto.Condition proto) => proto switch
    {
        { IsAny: true } => proto.IsNegated ? Condition.Absent : Condition.Present,
        { IsNegated: true } => Condition.NoneMatch([.. proto.Tags.Select(tag => new Version(tag))]),
        _ => Condition.Match([.. proto.Tags.Select(tag => new Version(tag))]),
    };
}
