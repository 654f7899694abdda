using System.Text;
using KvHistory;
using KvHistory.Transactions;
using KvMessages;

namespace KvNode.Tests.Transactions;

/// <summary>A client's call in a <see cref="RandomRun"/>, and what the checker is told of it.</summary>
/// <param name="isAlone">Sends the only operation as a plain GET, PUT or DELETE.</param>
/// <param name="start">The tick at which it is sent.</param>
internal sealed class RandomCall(TransactionOperation[] operations, bool isAlone, long start)
{
    public ClientRequest ToRequest(TimeSpan timeout) => operations[0] switch
    {
        _ when !isAlone => new TransactionRequest(operations, default, timeout),
        { Verb: TransactionVerb.Put } put =>
            new PutEntity(put.Key, default, timeout, put.Value, null) { Condition = put.Condition },
        { Verb: TransactionVerb.Delete } delete => new DeleteEntity(delete.Key, default, timeout),
        var get => new GetEntity(get.Key, default, timeout),
    };

    public RecordedCall Record(ClientReply reply, long end) => new()
    {
        Kind = isAlone ? CallKind.SingleKey : CallKind.Transaction,
        Parts = [.. operations.Select((operation, index) => Answered(PartOf(operation), index, reply))],
        Outcome = reply switch
        {
            Committed or Written or Found or NotFound => Outcome.Acknowledged,
            NotEnoughReplicas { OutcomeUnknown: true } => Outcome.Unknown,
            _ => Outcome.Refused,
        },
        Start = start,
        End = end,
    };

    private static KeyPart PartOf(TransactionOperation operation)
    {
        var key = operation.Key.ToString();
        var part = operation.Verb switch
        {
            TransactionVerb.Put => KeyPart.Put(key, Encoding.UTF8.GetString(operation.Value.Span)),
            TransactionVerb.Delete => KeyPart.Delete(key),
            TransactionVerb.Add => new KeyPart(OperationKind.Add, key) { By = operation.By },
            _ => KeyPart.Get(key),
        };
        return part with
        {
            Condition = operation.Condition is null ? null : Precondition.Absent,
            IfValue = operation.IfValue is { } value ? Encoding.UTF8.GetString(value.Span) : null,
        };
    }

    private static KeyPart Answered(KeyPart part, int index, ClientReply reply) => reply switch
    {
        Committed committed when committed.Untagged.Contains(index) =>
            With(part, committed.Results[index]!) with { Tag = null },
        Committed committed when committed.Results[index] is { } entry => With(part, entry),
        Found found => With(part, found.Entry),
        Written written => part with { Tag = written.Version.Value },
        TransactionRefused refused when refused.Operation == index =>
            part with { HasFailed = true, Tag = refused.Tag?.Value },
        ConditionFailed failed => part with { HasFailed = true, Tag = failed.Tag?.Value },
        _ => part,
    };

    private static KeyPart With(KeyPart part, Entry entry) =>
        part with { Tag = entry.Tag.Value, Value = entry.IsTombstone ? null : Texts.ValueOf(entry) };
}
