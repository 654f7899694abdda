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

    public ClientRequest ToRequest(Quorum quorum)
    {
        var (key, bytes) = (KvMessages.Key.Of(Key), Encoding.ASCII.GetBytes(Value ?? ""));
        var (life, condition) = ((long?)TimeToLive?.TotalMilliseconds, ClientCalls.ConditionOf(Condition));
        if (IsInTransaction)
        {
            var operation = Kind == OperationKind.Get
                ? new TransactionOperation(TransactionVerb.Check, key) { IfValue = new ReadOnlyMemory<byte>(bytes) }
                : new TransactionOperation(TransactionVerb.Put, key)
                {
                    Value = bytes,
                    TimeToLive = life,
                    Condition = condition,
                };
            var work = KvMessages.Key.Of($"{Key}/work");
            var other = new TransactionOperation(TransactionVerb.Put, work) { Value = bytes };
            return new TransactionRequest([operation, other], quorum, Timeout)
            {
                Given = new Quorum(0, 0),
                NotAfter = NotAfter,
            };
        }

        ClientRequest request = Kind switch
        {
            OperationKind.Put => new PutEntity(key, quorum, Timeout, bytes, ExpiresAt: null) { TimeToLive = life },
            OperationKind.Expire => new ExpireEntity(key, quorum, Timeout) { TimeToLive = life },
            OperationKind.Delete => new DeleteEntity(key, quorum, Timeout),
            _ => new GetEntity(key, quorum, Timeout),
        };
        return request with { Condition = condition, NotAfter = NotAfter };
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
