using KvHistory;

namespace KvSimulation.Plans;

/// <summary>What a client does with several of the <see cref="TransactionKeys"/> at once.</summary>
/// <param name="Timeout">How long the coordinator may try.</param>
internal sealed record PlannedTransaction(
    int Number, TimeSpan At, int Client, int Node, IReadOnlyList<PlannedStep> Steps, TimeSpan Timeout)
    : PlannedRequest(Number, At, Client, Node)
{
    /// <summary>How long the client waits; if that is shorter than the timeout, it leaves early.</summary>
    public TimeSpan Patience { get; init; } = Timeout + TimeSpan.FromSeconds(1);

    /// <summary>Any failure is an objection.</summary>
    public bool MustSucceed { get; init; }

    public bool Writes => Steps.Any(step => step.Kind != OperationKind.Get);

    public override string ToString() =>
        $"transaction {Number} at {At} of c{Client} through n{Node} within {Timeout}, waiting {Patience}"
        + $"{(AwaitsStep is null ? "" : $", at {AwaitsStep}")}: {string.Join(", ", Steps)}";
}

/// <summary>One key's part in a transaction: a get, a put, a delete or an add.</summary>
internal sealed record PlannedStep(OperationKind Kind, string Key, PlannedCondition Condition = PlannedCondition.None)
{
    /// <summary>Of a put, or an add that creates its counter; null = for ever.</summary>
    public TimeSpan? TimeToLive { get; init; }

    /// <summary>
    /// Of an add; or of a put into an account: what it adds to the latest known balance, where 0 empties it.
    /// </summary>
    public long By { get; init; }

    /// <summary>Of an add.</summary>
    public long? Min { get; init; }

    /// <summary>Of an add.</summary>
    public long? Max { get; init; }

    /// <summary>Of a put, in place of the usual value.</summary>
    public string? Value { get; init; }
}
