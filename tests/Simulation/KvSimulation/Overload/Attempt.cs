using KvHistory;

namespace KvSimulation.Overload;

/// <summary>One request and its answer, as the client has seen them.</summary>
internal sealed record Attempt(ClientRequest Request, ClientReply Reply, TimeSpan Start, TimeSpan End)
{
    public bool IsRetry { get; init; }

    public Outcome Outcome => Reply switch
    {
        Written or Committed or Found or NotFound => Outcome.Acknowledged,
        NotEnoughReplicas { OutcomeUnknown: true } when Request is not GetEntity => Outcome.Unknown,
        _ => Outcome.Refused,
    };

    public bool IsSuccess => Outcome == Outcome.Acknowledged;

    public IEnumerable<Key> Keys => Request is TransactionRequest transaction
        ? transaction.Operations.Select(operation => operation.Key)
        : [Request.Key];

    public override string ToString() =>
        $"{Request.Key} from {Start.TotalSeconds:F3} to {End.TotalSeconds:F3} s: {Reply}";
}
