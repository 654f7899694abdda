namespace KvMessages.Client;

/// <summary>One key's part in a <see cref="TransactionRequest"/>. It has one condition at most.</summary>
internal sealed record TransactionOperation(TransactionVerb Verb, Key Key)
{
    /// <summary>What a put stores.</summary>
    public ReadOnlyMemory<byte> Value { get; init; }

    /// <inheritdoc cref="PutEntity.ExpiresAt"/>
    public long? ExpiresAt { get; init; }

    /// <summary>Milliseconds to live; null = forever. For an add, it counts only if that creates the counter.</summary>
    public long? TimeToLive { get; init; }

    /// <summary>What an add adds, by the rules of <see cref="AddEntity"/>.</summary>
    public long By { get; init; }

    public CounterBounds? Bounds { get; init; }

    public Condition? Condition { get; init; }

    /// <summary>The key must have exactly this value; null = no such condition.</summary>
    public ReadOnlyMemory<byte>? IfValue { get; init; }

    public bool Writes => Verb is TransactionVerb.Put or TransactionVerb.Delete or TransactionVerb.Add;

    public bool HasCondition => Condition is not null || IfValue is not null;

    /// <param name="live">The key's value; null = it has none.</param>
    public bool Holds(Entry? live) => IfValue is { } expected
        ? live is not null && live.Value.Span.SequenceEqual(expected.Span)
        : Condition?.Holds(live?.Tag) != false;
}

internal enum TransactionVerb
{
    Check,
    Get,
    Put,
    Delete,
    Add,
}
