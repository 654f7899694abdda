using KvHistory;

namespace KvSimulation.Overload;

/// <summary>One request and its answer, as the client has seen them.</summary>
internal sealed record Attempt(IReadOnlyList<Key> Keys, bool IsRead, ClientReply Reply, TimeSpan Start, TimeSpan End)
{
    public bool IsRetry { get; init; }

    public Outcome Outcome => Reply switch
    {
        Written or Committed or Found or NotFound => Outcome.Acknowledged,
        NotEnoughReplicas { OutcomeUnknown: true } when !IsRead => Outcome.Unknown,
        _ => Outcome.Refused,
    };

    public bool IsSuccess => Outcome == Outcome.Acknowledged;

    public override string ToString() =>
        $"{Keys[0]} from {Start.TotalSeconds:F3} to {End.TotalSeconds:F3} s: {Reply}";
}
