using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// What a client does with one key. A value is unique: it has the number of its operation.
/// </summary>
/// <param name="Timeout">How long the coordinator may try.</param>
/// <param name="Patience">How long the client waits; one that is shorter than the timeout leaves early.</param>
/// <param name="Retries">How often it tries again, with a new value, when it is not acknowledged.</param>
internal sealed record PlannedOperation(
    int Number,
    TimeSpan At,
    int Client,
    int Node,
    OperationKind Kind,
    string Key,
    Quorum Quorum,
    TimeSpan Timeout,
    TimeSpan Patience,
    int Retries)
    : PlannedRequest(Number, At, Client, Node)
{
    /// <summary>Of a put, an expiry change, or a counter that is created; null = for ever.</summary>
    public TimeSpan? TimeToLive { get; init; }

    public PlannedCondition Condition { get; init; }

    /// <summary>Of a plain write; null = none.</summary>
    public PlannedWindow? Window { get; init; }

    /// <summary>Of an increment.</summary>
    public long By { get; init; }

    /// <summary>Of an increment.</summary>
    public long? Min { get; init; }

    /// <summary>Of an increment.</summary>
    public long? Max { get; init; }

    /// <summary>Of a put without retries, in place of the usual value.</summary>
    public string? Value { get; init; }

    /// <inheritdoc cref="Operation.NeedsBallot"/>
    public bool NeedsBallot => Condition != PlannedCondition.None || Kind is OperationKind.Add or OperationKind.Expire;

    /// <summary>Operations with the same number here are sent as one batch; null = it is sent alone.</summary>
    public int? Batch { get; init; }

    /// <summary>
    /// It leaves <c>from</c> to the node, and a majority's <c>ack</c> too. The history has it with
    /// <see cref="Quorum"/>, so that a key is one register whatever the ring's size.
    /// </summary>
    public bool UsesDefaults { get; init; }

    /// <summary>Whether some values of its key expire.</summary>
    public bool IsOfBriefKey =>
        Key.StartsWith(BriefPlanner.KeyPrefix, StringComparison.Ordinal) || TransactionKeys.Contains(Key);

    /// <summary>What the n-th try writes.</summary>
    public string ValueOf(int attempt) => Value ?? $"{Number}.{attempt}";
}
