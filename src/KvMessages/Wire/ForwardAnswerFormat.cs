using KvMessages.Client;
using Kind = KvMessages.Wire.Proto.ForwardAnswered.ReplyOneofCase;

namespace KvMessages.Wire;

/// <summary>Maps a <see cref="ForwardAnswered"/> to kv.proto and back.</summary>
internal static class ForwardAnswerFormat
{
    /// <summary>A reason is sent as its index here, so the order never changes.</summary>
    private static readonly AddRefusal[] Reasons = [AddRefusal.NotANumber, AddRefusal.Overflow, AddRefusal.OutOfBounds];

    public static byte[] Write(ForwardAnswered answer)
    {
        var proto = Map(answer.Reply);
        proto.Acks = answer.Reply?.Acks ?? 0;
        proto.From = answer.Reply?.From ?? 0;
        proto.Contested.Add(answer.Contested);
        return EntryFormat.Write([.. (answer.Reply as Committed)?.Results.OfType<Entry>() ?? []], proto);
    }

    public static ForwardAnswered Read(Proto.ForwardAnswered proto, List<Entry> entries) =>
        new(ReplyOf(proto, entries), [.. proto.Contested]);

    private static Proto.ForwardAnswered Map(ClientReply? reply) => reply switch
    {
        null => new() { Declined = true },
        Committed committed => new()
        {
            Committed = new()
            {
                HasEntry = { committed.Results.Select(entry => entry is not null) },
                Untagged = { committed.Untagged },
            },
        },
        TransactionRefused refused =>
            new() { Refused = new() { Operation = refused.Operation, Tag = refused.Tag?.Value ?? 0 } },
        TransactionNotAdded { Operation: var operation, Refusal: var refusal } => new()
        {
            NotAdded = new()
            {
                Operation = operation,
                Reason = (uint)Array.IndexOf(Reasons, refusal.Reason),
                Value = refusal.Value,
            },
        },
        NotEnoughReplicas failed => new()
        {
            Failed = new() { Needed = failed.Needed, IsUnknown = failed.OutcomeUnknown, Detail = failed.Detail },
        },
        _ => throw new SerializationException($"{reply.GetType().Name} is no answer to a forwarded transaction"),
    };

    /// <summary>A reply of an unknown kind is an error. Taken for a decline, it could apply twice.</summary>
    private static ClientReply? ReplyOf(Proto.ForwardAnswered proto, List<Entry> entries) => proto.ReplyCase switch
    {
        Kind.Declined => null,
        Kind.Committed => new Committed(ResultsOf(proto.Committed, entries), proto.Acks, proto.From)
        {
            Untagged = [.. proto.Committed.Untagged],
        },
        Kind.Refused => new TransactionRefused(
            proto.Refused.Operation, proto.Refused.Tag == 0 ? null : new Version(proto.Refused.Tag), proto.Acks,
            proto.From),
        Kind.NotAdded when proto.NotAdded.Reason < Reasons.Length => new TransactionNotAdded(
            proto.NotAdded.Operation,
            new NotAdded(Reasons[proto.NotAdded.Reason], proto.Acks, proto.From) { Value = proto.NotAdded.Value }),
        Kind.Failed => new NotEnoughReplicas(
            proto.Failed.Needed, proto.Acks, proto.From, proto.Failed.IsUnknown, proto.Failed.Detail),
        _ => throw new SerializationException("the answer to a forwarded transaction has no known reply"),
    };

    private static Entry?[] ResultsOf(Proto.TransactionCommitted proto, List<Entry> entries)
    {
        if (proto.HasEntry.Count(has => has) != entries.Count)
            throw new SerializationException($"a transaction's {entries.Count} entries do not fit its results");
        var next = 0;
        return [.. proto.HasEntry.Select(has => has ? entries[next++] : null)];
    }
}
