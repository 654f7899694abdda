using System.Globalization;
using System.Text;
using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>Makes the request of a client's calls, and tells what the store's replies mean to it.</summary>
internal static class ClientCalls
{
    /// <param name="calls">One, or those of a batch.</param>
    /// <param name="notAfter">For a batch.</param>
    public static ApiRequest RequestOf(IReadOnlyList<Call> calls, long notAfter)
    {
        var first = calls[0].Planned;
        return first.Batch is null
            ? Api.Single(OperationOf(calls.Single()), first.Timeout, QuorumOf(first))
            : Api.Batch(calls.Select(OperationOf), first.Timeout, notAfter, QuorumOf(first));
    }

    public static RangeItem ItemOf(Entry entry) => new(
        Encoding.ASCII.GetString(entry.Key.Utf8.Span),
        Encoding.ASCII.GetString(entry.Value.Span),
        entry.Tag.Value,
        entry.ExpiresAt);

    public static Answer AnswerOf(int node, ClientReply reply) => reply switch
    {
        Written written => new Answer(node, Outcome.Acknowledged, Version: written.Version.Value)
        {
            ExpiresAt = written.ExpiresAt,
        },
        Found found => new Answer(
            node,
            Outcome.Acknowledged,
            Encoding.ASCII.GetString(found.Entry.Value.Span),
            found.Entry.Tag.Value)
        {
            ExpiresAt = found.Entry.ExpiresAt,
        },
        Added added => new Answer(
            node, Outcome.Acknowledged, added.Value.ToString(CultureInfo.InvariantCulture), added.Tag?.Value)
        {
            ExpiresAt = added.ExpiresAt,
        },
        NotAdded { Reason: AddRefusal.OutOfBounds } stopped =>
            new Answer(node, Outcome.Refused, stopped.Value.ToString(CultureInfo.InvariantCulture)) { Status = 409 },
        NotAdded => new Answer(node, Outcome.Refused) { Status = 409 },
        NotFound => new Answer(node, Outcome.Acknowledged),
        ConditionFailed failed => new Answer(node, Outcome.Refused, Version: failed.Tag?.Value) { Status = 412 },
        NotEnoughReplicas few => new Answer(node, few.OutcomeUnknown ? Outcome.Unknown : Outcome.Refused)
        {
            Status = 504,
            Reason = few.Detail,
        },
        Unavailable refusal => new Answer(node, Outcome.Refused)
        {
            Status = 503,
            Reason = refusal.Detail,
            HasExpiredEarly = refusal.IsEarlyExpiry,
        },
        _ => throw new InvalidOperationException($"{reply} is no answer to a single key"),
    };

    private static ApiOperation OperationOf(Call call) => new(call.Planned.Kind, call.Planned.Key)
    {
        Value = Encoding.ASCII.GetBytes(call.Value),
        TimeToLive = call.Planned.TimeToLive,
        Condition = call.Condition,
        Window = call.Window,
        Add = call.Planned.Kind == OperationKind.Add ? (call.Planned.By, call.Planned.Min, call.Planned.Max) : default,
    };

    private static Quorum QuorumOf(PlannedOperation planned) =>
        planned.UsesDefaults ? new Quorum(planned.Quorum.IsMajority ? 0 : planned.Quorum.Ack, 0) : planned.Quorum;
}
