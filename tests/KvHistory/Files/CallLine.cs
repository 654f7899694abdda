using KvHistory.Transactions;

namespace KvHistory.Files;

/// <summary>A call on several keys as a line of a history file, as <see cref="HistoryFile"/> describes it.</summary>
internal static class CallLine
{
    public static string Write(RecordedCall call) =>
        Text($"call {call.Start} {call.End} c{call.Client} n{call.Node} {RecordedCall.Word(call.Kind)} ")
        + RecordedCall.Word(call.Outcome)
        + (call.Status is { } status ? Text($" status {status}") : "")
        + (call.OpenedAt is { } opened ? Text($" opened {opened}") : "")
        + (call.Clocks is { } clocks ? Text($" clocks {clocks.Earliest} {clocks.Latest}") : "")
        + Text($" {call.Parts.Count}")
        + string.Concat(call.Parts.Select(Words));

    private static string Words(KeyPart part) => $" {RecordedCall.Word(part.Kind)} {QuotedText.Quote(part.Key)}"
        + (part.Condition is null ? "" : $" if {part.Condition}")
        + (part.IfValue is { } expected ? $" equals {QuotedText.Quote(expected)}" : "")
        + (part.IsNotAdded ? " not-added" : part.HasFailed ? " failed" : "")
        + (part.By == 0 ? "" : Text($" by {part.By}"))
        + part.Bounds
        + (part.SumExpiresAt is { } kept ? Text($" sum-expires {kept}") : "")
        + (part.ExpiresAt is { } at ? Text($" expires {at}") : "")
        + (part.ExpirySlack == 0 ? "" : Text($" slack {part.ExpirySlack}"))
        + $" {(part.Value is { } value ? QuotedText.Quote(value) : "-")}"
        + $" {part.Tag?.ToString("x16", CultureInfo.InvariantCulture) ?? "-"}";

    private static string Text(FormattableString text) => FormattableString.Invariant(text);
}
