using System.Globalization;
using System.Text;
using KvHistory;

namespace KvSimulation.Clients;

/// <summary>Between what a client wants and knows, and the messages of the store.</summary>
internal static class ClientCalls
{
    public static ClientRequest RequestOf(Call call)
    {
        var planned = call.Planned;
        var key = Key.Of(planned.Key);
        ClientRequest request = planned.Kind switch
        {
            OperationKind.Put => new PutEntity(
                key, planned.Quorum, planned.Timeout, Encoding.ASCII.GetBytes(call.Value), ExpiresAt: null)
            {
                TimeToLive = (long?)planned.TimeToLive?.TotalMilliseconds,
            },
            OperationKind.Add => new AddEntity(key, planned.Quorum, planned.Timeout, planned.By)
            {
                TimeToLive = (long?)planned.TimeToLive?.TotalMilliseconds,
                Bounds = (planned.Min ?? planned.Max) is null ? null : new CounterBounds(planned.Min, planned.Max),
            },
            OperationKind.Expire => new ExpireEntity(key, planned.Quorum, planned.Timeout)
            {
                TimeToLive = (long?)planned.TimeToLive?.TotalMilliseconds,
            },
            OperationKind.Delete => new DeleteEntity(key, planned.Quorum, planned.Timeout),
            _ => new GetEntity(key, planned.Quorum, planned.Timeout),
        };
        request = request with
        {
            Condition = ConditionOf(call.Condition),
            Window = call.Window is { } window ? new StampWindow(window.After, window.Until) : null,
        };
        var ack = planned.Quorum.IsMajority ? 0 : planned.Quorum.Ack;
        return planned.UsesDefaults ? request with { Given = new Quorum(ack, 0) } : request;
    }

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
        Unavailable refusal => new Answer(node, Outcome.Refused) { Status = 503, Reason = refusal.Detail },
        Unsupported => new Answer(node, Outcome.Refused) { Status = 501 },
        _ => throw new InvalidOperationException($"{reply} is no answer to a single key"),
    };

    public static Condition? ConditionOf(Precondition? condition) => condition switch
    {
        null => null,
        { Tag: { } tag } => Condition.Match(new Version(tag)),
        { NeedsValue: true } => Condition.Present,
        _ => Condition.Absent,
    };
}
