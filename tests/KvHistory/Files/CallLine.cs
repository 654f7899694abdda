using System.Globalization;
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

    // In the order of the words.
    public static RecordedCall Read(LineWords words) => new()
    {
        Start = words.NextNumber(),
        End = words.NextNumber(),
        Client = (int)words.NextNumber(after: 'c'),
        Node = (int)words.NextNumber(after: 'n'),
        Kind = words.NextEnum<CallKind>(),
        Outcome = words.NextEnum<Outcome>(),
        Status = words.TrySkip("status") ? (int)words.NextNumber() : null,
        OpenedAt = words.TrySkip("opened") ? words.NextNumber() : null,
        Clocks = words.TrySkip("clocks") ? new ClockReadings(words.NextNumber(), words.NextNumber()) : null,
        Parts = [.. Enumerable.Range(0, (int)words.NextNumber()).Select(_ => ReadPart(words))],
    };

    private static string Words(KeyPart part) => $" {RecordedCall.Word(part.Kind)} {QuotedText.Quote(part.Key)}"
        + (part.Condition is null ? "" : $" if {part.Condition}")
        + (part.IfValue is { } expected ? $" equals {QuotedText.Quote(expected)}" : "")
        + (part.HasFailed ? " failed" : "")
        + (part.By == 0 ? "" : Text($" by {part.By}"))
        + (part.ExpiresAt is { } at ? Text($" expires {at}") : "")
        + (part.ExpirySlack == 0 ? "" : Text($" slack {part.ExpirySlack}"))
        + $" {(part.Value is { } value ? QuotedText.Quote(value) : "-")}"
        + $" {part.Tag?.ToString("x16", CultureInfo.InvariantCulture) ?? "-"}";

    private static KeyPart ReadPart(LineWords words) => new(words.NextEnum<OperationKind>(), words.NextText())
    {
        Condition = words.TrySkip("if") ? Precondition.Parse(words.Next()) : null,
        IfValue = words.TrySkip("equals") ? words.NextText() : null,
        HasFailed = words.TrySkip("failed"),
        By = words.TrySkip("by") ? words.NextNumber() : 0,
        ExpiresAt = words.TrySkip("expires") ? words.NextNumber() : null,
        ExpirySlack = words.TrySkip("slack") ? words.NextNumber() : 0,
        Value = words.NextOptional(QuotedText.Unquote),
        Tag = words.NextOptional<ulong?>(
            word => ulong.Parse(word, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)),
    };

    private static string Text(FormattableString text) => FormattableString.Invariant(text);
}
