using System.Text;
using KvHistory;
using KvSimulation.Clients;

namespace KvSimulation.Leases;

/// <summary>One quorum request of the <see cref="LeaseStories"/>.</summary>
internal sealed record LeaseCall(OperationKind Kind, string Key, int Node)
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>What a put writes, or what a get in a transaction checks for.</summary>
    public string? Value { get; init; }

    public Precondition? Condition { get; init; }

    public TimeSpan? TimeToLive { get; init; }

    /// <summary>In Unix milliseconds. Unless it is in a transaction, such a call is sent as a batch.</summary>
    public long? NotAfter { get; init; }

    /// <summary>The transaction also puts a key that nobody reads.</summary>
    public bool IsInTransaction { get; init; }

    /// <summary>Ballots and transactions may run on another node.</summary>
    public bool MayBeForwarded => Condition is not null || IsInTransaction;

    public bool IsBatch => NotAfter is not null && !IsInTransaction;

    public ApiRequest ToRequest()
    {
        var bytes = Encoding.ASCII.GetBytes(Value ?? "");
        var operation = new ApiOperation(Kind, Key) { Value = bytes, TimeToLive = TimeToLive, Condition = Condition };
        if (!IsInTransaction)
            return IsBatch ? Api.Batch([operation], Timeout, NotAfter) : Api.Single(operation, Timeout);
        if (Kind == OperationKind.Get)
            operation = operation with { IsCheck = true, IfValue = Value };
        return Api.Transaction([operation, new(OperationKind.Put, $"{Key}/work") { Value = bytes }], Timeout, NotAfter);
    }

    /// <summary>A check counts as a get. One that has found another value tells too little for that.</summary>
    public Answer AnswerOf(ClientReply reply) => (Kind, reply) switch
    {
        (OperationKind.Get, Committed) => new Answer(Node, Outcome.Acknowledged, Value),
        (OperationKind.Get, TransactionRefused refused) =>
            new Answer(Node, refused.Tag is null ? Outcome.Acknowledged : Outcome.Refused),
        (_, Committed committed) => new Answer(Node, Outcome.Acknowledged, Version: committed.Results[0]!.Tag.Value),
        (_, TransactionRefused refused) =>
            new Answer(Node, Outcome.Refused, Version: refused.Tag?.Value) { Status = 412 },
        _ => ClientCalls.AnswerOf(Node, reply),
    };
}
