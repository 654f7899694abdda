using KvMessages.Client;

namespace KvMessages.Replica;

/// <summary>
/// Asks another node, the target, to run a client's transaction. Only <see cref="ForwardAnswered"/> tells what has
/// become of it: after any other reply, it may apply. <see cref="ReplicaRequest.Deadline"/> is not sent.
/// </summary>
internal sealed record ForwardTransaction(IReadOnlyList<TransactionOperation> Operations) : ReplicaRequest
{
    /// <summary>Covers the other fields of an operation, and those of its result.</summary>
    private const int OperationOverhead = 96;

    public override Key Key => Operations[0].Key;

    /// <summary>Identifies the sender and its run; never 0.</summary>
    public required ulong Origin { get; init; }

    /// <summary>Counts the forwards of the <see cref="Origin"/>, from 1.</summary>
    public required ulong Number { get; init; }

    /// <summary>The run of the target that has offered to take forwards. No other may answer for it.</summary>
    public required ulong TargetRun { get; init; }

    /// <summary>
    /// The deadline, by the monotonic clock of the <see cref="TargetRun"/>. A remaining time would not do, since a
    /// node that has hung cannot tell how long a message has lain in its socket.
    /// </summary>
    public required TimeSpan Until { get; init; }

    /// <inheritdoc cref="TransactionRequest.MaxResultSize"/>
    public required long MaxResultSize { get; init; }

    /// <summary>The most bytes that these take in the message, and in its answer besides the values read.</summary>
    public static long SizeOf(IReadOnlyList<TransactionOperation> operations) => operations.Sum(static one =>
        (long)OperationOverhead + one.Key.Utf8.Length + one.Value.Length + (one.IfValue?.Length ?? 0)
        + (sizeof(ulong) * (one.Condition?.Tags?.Length ?? 0)));
}

/// <param name="Reply">For the client; null = the target has not applied the transaction, and never will.</param>
/// <param name="Contested">The indexes of the operations whose keys have recently had transactions from another node
/// too.</param>
internal sealed record ForwardAnswered(ClientReply? Reply, IReadOnlyList<int> Contested) : ReplicaReply
{
    public static ForwardAnswered Declined { get; } = new(Reply: null, []);
}
