using System.Text;
using KvMessages;

namespace KvNode.Tests.Transactions;

/// <summary>Values and replies as text. Entries are shown like <c>a=1 b=2</c>, without the absent ones.</summary>
internal static class Texts
{
    public static ReadOnlyMemory<byte> Bytes(string text) => Encoding.UTF8.GetBytes(text);

    public static string ValueOf(Entry entry) => Encoding.UTF8.GetString(entry.Value.Span);

    public static string Pairs(IEnumerable<Entry?> entries) => string.Join(
        ' ', entries.OfType<Entry>().Where(entry => !entry.IsTombstone).Select(one => $"{one.Key}={ValueOf(one)}"));

    public static string Of(ClientReply? reply) => reply switch
    {
        null or NotFound => "",
        Committed committed => Pairs(committed.Results),
        Found found => Pairs([found.Entry]),
        RangeChunk page => Pairs(page.Entries),
        TransactionRefused refused => $"refused by {refused.Operation}",
        TransactionNotAdded add => $"{add.Refusal.Reason} at {add.Refusal.Value} by {add.Operation}",
        NotEnoughReplicas failure => failure.OutcomeUnknown ? "unknown" : "not applied",
        _ => reply.GetType().Name,
    };
}
